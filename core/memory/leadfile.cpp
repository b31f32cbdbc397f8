// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/leadfile.h"

#include "assessment/lockaccount.h"
#include "assessment/thresholds.h"
#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "locks/status/serverlineage.h"
#include "problems/storedservers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int leadFileVersion = 1;
constexpr qsizetype mostStoredLeads = 100;
constexpr qsizetype mostOtherLeadServers = 4;
constexpr qsizetype longestLeadKey = 1024;
constexpr qint64 largestLeadFile = 8LL * 1024 * 1024;
constexpr qint64 storedLeadLifetimeMs = 24LL * 3600 * 1000;
/// In the order of LeadCause.
constexpr std::array storedCauseNames { "rejected_attempts"_L1, "error_replies"_L1, "waited_while_free"_L1,
    "refused_while_free"_L1, "gave_up"_L1, "expiries"_L1, "stray_releases"_L1, "released_early"_L1,
    "never_acquired"_L1 };
static_assert(storedCauseNames.size() == size_t(LeadCause::NeverAcquired) + 1);

QJsonObject storedLeadJson(const RememberedLead& stored)
{
    QJsonArray keys;
    for (const QByteArray& key : stored.keys)
        keys.append(QString::fromLatin1(key.toPercentEncoding(" :/@{}[]|")));
    const Lead& lead = stored.lead;
    return { { u"db"_s, stored.database }, { u"keys"_s, keys }, { u"cause"_s, storedCauseNames.at(size_t(lead.cause)) },
        { u"count"_s, lead.count }, { u"total"_s, lead.total }, { u"duration_ms"_s, lead.durationMs },
        { u"usual_ms"_s, lead.usualMs }, { u"last_ms"_s, lead.lastMs }, { u"diagnosed_ms"_s, lead.diagnosedMs },
        { u"error"_s, QString::fromLatin1(lead.errorCode) }, { u"name"_s, lead.name.left(longestLeadKey) },
        { u"setting"_s, lead.setting }, { u"lacks_permits"_s, lead.lacksPermits } };
}

std::optional<RememberedLead> leadOfStoredJson(const QJsonObject& json, qint64 nowMs)
{
    const auto number = [&json](QStringView name) { return std::clamp<qint64>(json[name].toInteger(), 0, 1LL << 48); };
    const auto* const cause = std::ranges::find(storedCauseNames, json[u"cause"].toString());
    RememberedLead stored { .database = json[u"db"].toInt() };
    const QJsonArray keys = json[u"keys"].toArray();
    for (qsizetype i = 0; i < std::min(keys.size(), RememberedGroup::mostKeys); ++i)
        stored.keys += QByteArray::fromPercentEncoding(keys[i].toString().toLatin1());
    if (cause == storedCauseNames.end() || stored.keys.isEmpty())
        return {};
    stored.lead = { .cause = LeadCause(cause - storedCauseNames.begin()),
        .count = number(u"count"),
        .total = number(u"total"),
        .durationMs = number(u"duration_ms"),
        .usualMs = number(u"usual_ms"),
        .lastMs = number(u"last_ms"),
        .errorCode = json[u"error"].toString().toLatin1(),
        .name = json[u"name"].toString(),
        .setting = json[u"setting"].toString(),
        .diagnosedMs = number(u"diagnosed_ms"),
        .lacksPermits = json[u"lacks_permits"].toBool() };
    // A time in the future was written under another clock setting.
    const bool isValid = stored.lead.diagnosedMs >= nowMs - storedLeadLifetimeMs
        && std::max(stored.lead.diagnosedMs, stored.lead.lastMs) <= nowMs + threshold::slack.count();
    return isValid ? std::optional(stored) : std::nullopt;
}

ServerLeads leadsOfSection(const QJsonObject& section, qint64 nowMs)
{
    ServerLeads stored { serversOfStoredJson(section[u"servers"].toArray()) };
    const QJsonArray leads = section[u"leads"].toArray();
    for (qsizetype i = 0; i < std::min(leads.size(), mostStoredLeads); ++i) {
        if (const std::optional<RememberedLead> lead = leadOfStoredJson(leads[i].toObject(), nowMs))
            stored.leads += *lead;
    }
    return stored;
}

/// Keeps the first lead of each group.
QJsonObject leadSectionOf(const ServerLeads& section)
{
    QJsonArray leads;
    QSet<LockPlace> groups;
    for (const RememberedLead& lead : section.leads) {
        const LockPlace group(lead.database, groupPatternOf(lead.keys.first()));
        if (leads.size() < mostStoredLeads && !groups.contains(group))
            leads.append(storedLeadJson(lead));
        groups += group;
    }
    return { { u"servers"_s, storedServersJson(section.servers) }, { u"leads"_s, leads } };
}

} // namespace

QList<RememberedLead> memorableLeads(const ProblemReport& report)
{
    QList<RememberedLead> leads;
    for (const GroupSummary& group : report.groups) {
        if (group.result != GroupResult::Unverified || !isAboutPastEvents(group.lead.cause)
            || group.lead.diagnosedMs > 0 || group.lead.isPooled)
            continue;
        RememberedLead found { group.database, group.keys, group.lead };
        found.lead.diagnosedMs = report.takenAtMs;
        found.keys.removeIf([](const QByteArray& key) { return key.size() > longestLeadKey; });
        if (!found.keys.isEmpty() && leads.size() < mostStoredLeads)
            leads += found;
    }
    return leads;
}

Result<StoredLeads> readLeads(const QString& file, qint64 nowMs)
{
    const Result<QJsonObject> read = readVersionedJson(file, largestLeadFile, { leadFileVersion });
    if (!read)
        return fail(read.error());

    const ServerLeads latest = leadsOfSection(*read, nowMs);
    StoredLeads stored { latest.servers, latest.leads };
    const QJsonArray others = read->value(u"others").toArray();
    for (qsizetype i = 0; i < std::min(others.size(), mostOtherLeadServers); ++i)
        stored.others += leadsOfSection(others[i].toObject(), nowMs);
    return stored;
}

Status saveLeads(const QString& file, const StoredLeads& added, qint64 nowMs)
{
    FileLock lock(file);
    if (Status ready = makeFolderOf(file).and_then([&lock] { return lock.take(std::chrono::seconds(1)); }); !ready)
        return ready;
    const Result<StoredLeads> stored = contentsToUpdate(file, readLeads(file, nowMs));
    if (!stored)
        return fail(stored.error());

    ServerLeads own { added.servers, added.leads };
    QJsonArray others;
    for (const QList<ServerLeads> all = stored->all(); const ServerLeads& section : all) {
        if (ServerLineage { added.servers }.originOf(section.servers) == ServerOrigin::ThisServer)
            own.leads += section.leads;
        else if (!section.leads.isEmpty() && others.size() < mostOtherLeadServers)
            others.append(leadSectionOf(section));
    }

    QJsonObject document = leadSectionOf(own);
    if (!others.isEmpty())
        document.insert(u"others", others);
    document.insert(u"version", leadFileVersion);
    return saveFile(file, QJsonDocument(document).toJson(QJsonDocument::Compact) + '\n');
}

} // namespace lockscope
