// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/vulnerabilities.h"

#include "base/config/confreader.h"
#include "redis/link/servertraits.h"

#include <QFile>

#include <algorithm>

namespace lockscope {

namespace {

bool readVersions(const QByteArray& text, QList<ServerVersion>& versions)
{
    for (const QByteArray& word : text.split(',')) {
        const std::optional<ServerVersion> version = parseServerVersion(word.trimmed());
        if (!version)
            return false;
        versions.append(*version);
    }
    return true;
}

/// False: there is no such key, or it does not go with this value.
bool readEntry(Vulnerability& fault, const QByteArray& key, const QByteArray& value)
{
    const QByteArray module = "module ";
    QList<ServerVersion> versions;
    if (key == "published")
        fault.published = value;
    else if (key == "effect")
        fault.effect = value;
    else if (key == "source")
        fault.source = value;
    else if (key == "redis")
        return readVersions(value, fault.redis);
    else if (key == "valkey")
        return readVersions(value, fault.valkey);
    else if (key == "whole")
        fault.redisIsWhole = value == "yes";
    else if (key == "only-with")
        (value.startsWith(module) ? fault.module : fault.setting)
            = value.startsWith(module) ? value.mid(module.size()) : value;
    else if (!readVersions(value, versions) || versions.size() != 1)
        return false;
    else if (key == "since")
        fault.since = versions.first();
    else if (key == "faulty-to")
        fault.redisFaultyTo = versions.first();
    else
        return false;
    return true;
}

bool isSameBranch(const ServerVersion& first, const ServerVersion& second)
{
    return first[0] == second[0] && first[1] == second[1];
}

} // namespace

std::optional<ServerVersion> parseServerVersion(const QByteArray& text)
{
    const QVersionNumber version = ServerTraits::of({}, text, {}).version;
    if (version.segmentCount() < 3)
        return {};
    return ServerVersion { version.majorVersion(), version.minorVersion(), version.microVersion() };
}

QByteArray versionText(const ServerVersion& version)
{
    return QByteArray::number(version[0]) + '.' + QByteArray::number(version[1]) + '.' + QByteArray::number(version[2]);
}

std::optional<VulnerabilityList> parseVulnerabilities(const QByteArray& text)
{
    VulnerabilityList list;
    for (const ConfLine<QByteArrayView>& line : readConfLines(text)) {
        const QByteArray key = line.key.toByteArray();
        if (line.text.startsWith('#')) // this format has no comments that begin with a semicolon
            continue;
        if (line.kind == ConfLineKind::Header && line.text.endsWith(']'))
            list.entries.append({ line.text.sliced(1, line.text.size() - 2).toByteArray(), {}, {} });
        else if (list.entries.isEmpty() && key == "as-of")
            list.asOf = line.value.toByteArray();
        else if (list.entries.isEmpty() || !readEntry(list.entries.last(), key, line.value.toByteArray()))
            return {};
    }
    return list;
}

const VulnerabilityList& knownVulnerabilities()
{
    static const VulnerabilityList list = [] {
        QFile file(QStringLiteral(":/doctor/vulnerabilities.conf"));
        const bool isOpen = file.open(QIODevice::ReadOnly);
        Q_ASSERT(isOpen);
        return isOpen ? parseVulnerabilities(file.readAll()).value_or(VulnerabilityList()) : VulnerabilityList();
    }();
    return list;
}

QList<VulnerabilityMatch> vulnerabilitiesOf(const QByteArray& flavour, const ServerVersion& version)
{
    QList<VulnerabilityMatch> matches;
    for (const Vulnerability& entry : knownVulnerabilities().entries) {
        const bool isRedis = flavour == "redis";
        const QList<ServerVersion>& mended = isRedis ? entry.redis : entry.valkey;
        const bool isOpen = isRedis && entry.redisFaultyTo && version <= *entry.redisFaultyTo;
        if (version < entry.since || (mended.isEmpty() && !isOpen))
            continue;
        const auto branch = std::find_if(mended.cbegin(), mended.cend(),
            [&version](const ServerVersion& other) { return isSameBranch(other, version); });
        if (branch != mended.cend() && version < *branch)
            matches.append({ &entry, *branch });
        else if (branch == mended.cend() && (isOpen || version < mended.last()))
            matches.append({ &entry, std::nullopt, isRedis && entry.redisIsWhole });
    }
    return matches;
}

} // namespace lockscope
