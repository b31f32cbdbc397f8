// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/model/stressconfig.h"

#include "base/config/typedduration.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"
#include "lab/model/fault.h"
#include "lab/model/strategyregistry.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

std::unexpected<Error> usage(const QString& detail) { return fail(ErrorKind::Usage, detail); }

QString text(const QByteArray& bytes) { return QString::fromUtf8(bytes); }

Status setParameter(FaultSpec& spec, const FaultFacts& facts, const QByteArray& name, const QByteArray& value)
{
    if (name == "at" || name == "for" || name == "every") {
        const Result<Milliseconds> time = parseDuration(value);
        if (!time || time->count() < 0)
            return usage(StressText::tr("%1: '%2' is not a valid duration (examples: 250ms, 2s, 1m)")
                             .arg(text(spec.name), text(value)));
        if (name != "at" && time->count() == 0)
            return usage(StressText::tr("%1: '%2' must not be 0").arg(text(spec.name), text(name)));
        (name == "at" ? spec.at : name == "for" ? spec.length : spec.every) = *time;
        return {};
    }
    const auto known = std::ranges::find(facts.parameters, name, &FaultParameter::name);
    if (known == facts.parameters.end()) {
        QStringList names { QStringLiteral("at"), QStringLiteral("every") };
        if (!facts.isInstant)
            names.append(QStringLiteral("for"));
        for (const FaultParameter& parameter : facts.parameters)
            names.append(QString::fromLatin1(parameter.name));
        return usage(StressText::tr("%1 has no parameter named '%2' (valid parameters: %3)")
                         .arg(text(spec.name), text(name), names.join(QStringLiteral(", "))));
    }
    bool isGood = false;
    if (*known->words != '\0')
        isGood = QByteArray(known->words).split(' ').contains(value);
    else if (known->isDuration)
        isGood = parseDuration(value).has_value();
    else
        isGood = value.toInt(&isGood) >= 0 && isGood;
    if (!isGood)
        return usage(
            StressText::tr("%1: '%2' is not a valid value for '%3'").arg(text(spec.name), text(value), text(name)));
    spec.parameters.insert(name, value);
    return {};
}

Status checkAdapterConfig(const StressConfig& config)
{
    constexpr int mostProcesses = 128; // each needs several file descriptors
    if (config.adapter.isEmpty() || config.adapter.first().isEmpty())
        return usage(StressText::tr("enter the command that starts the adapter"));
    if (config.clients > mostProcesses)
        return usage(StressText::tr("adapters support at most %1 clients, because each client is a separate process")
                         .arg(mostProcesses));
    if (config.connections > 0 || config.threads > 1)
        return usage(StressText::tr("the number of connections and threads cannot be set when using an adapter"));
    for (const ConnectionSpec& server : config.servers) {
        if (server.topology == Topology::Cluster || server.link == LinkKind::Tls || !server.endpoint().via.isEmpty())
            return fail(ErrorKind::NotSupported,
                StressText::tr("adapters do not support Cluster, TLS or SSH; use a sandbox or a plain connection"));
    }
    return {};
}

Status checkServers(const StressConfig& config, const Strategy& strategy)
{
    if (config.servers.isEmpty())
        return usage(StressText::tr("no server was specified"));
    if (config.isFollowed() && strategy.facts().usesQuorum && !config.usesAdapter())
        return usage(StressText::tr("%1 requires independent masters, each with its own URI. With Sentinel or Cluster, "
                                    "each lock is stored on only one master")
                         .arg(text(config.strategy)));
    if (config.isFollowed() && config.servers.size() > 1)
        return usage(StressText::tr("a Sentinel or cluster URI cannot be combined with other URIs, because multiple "
                                    "URIs are treated as independent masters"));
    if (config.masterCount() > 1 && !strategy.facts().usesQuorum)
        return usage(StressText::tr("%1 uses a single server; to use multiple servers, choose the redlock strategy")
                         .arg(text(config.strategy)));
    return {};
}

Status checkNumbers(const StressConfig& config)
{
    const auto between = [](qint64 value, qint64 least, qint64 most) { return value >= least && value <= most; };
    const char* what = nullptr;
    if (!between(config.clients, 1, 100'000))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the number of clients must be from 1 to 100000");
    else if (!between(config.keys, 1, 1'000'000))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the number of keys must be from 1 to 1000000");
    else if (!between(config.ttl.count(), 1, 86'400'000))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the TTL must be between 1 ms and one day");
    else if (config.hold.least.count() < 0 || config.hold.most < config.hold.least
        || config.hold.most.count() > 86'400'000)
        what = QT_TRANSLATE_NOOP(
            "lockscope::Stress", "the hold time must be MIN..MAX, with both values between 0 and one day");
    else if (config.retry.least.count() < 1 || config.retry.most < config.retry.least
        || config.retry.most.count() > 60'000)
        what = QT_TRANSLATE_NOOP(
            "lockscope::Stress", "the retry delay must be MIN..MAX, with both values between 1 ms and one minute");
    else if (!between(config.duration.count(), 1, 86'400'000) || config.sections < 0)
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the duration must be between 1 ms and one day");
    else if (!(config.rate >= 0 && config.rate <= 1e6))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the rate must be at most 1000000 critical sections per second");
    else if (!between(config.connections, 0, 10'000))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the number of connections must be at most 10000");
    else if (!between(config.threads, 0, 64))
        what = QT_TRANSLATE_NOOP("lockscope::Stress", "the number of threads must be at most 64");
    else if (!between(config.readers, 0, 100) || !between(config.permits, 1, 1000))
        what = QT_TRANSLATE_NOOP("lockscope::Stress",
            "the percentage of readers must be from 0 to 100, and the number of permits must be from 1 to 1000");
    return what ? Status(usage(StressText::tr(what))) : Status();
}

} // namespace

bool StressConfig::isSandbox() const
{
    return !servers.isEmpty() && std::all_of(servers.begin(), servers.end(), [](const ConnectionSpec& server) {
        return server.topology == Topology::Sandbox;
    });
}

int StressConfig::masterCount() const { return serverCountOf(servers); }

bool StressConfig::isFollowed() const
{
    return std::any_of(servers.begin(), servers.end(), [](const ConnectionSpec& server) {
        return server.topology == Topology::Sentinel || server.topology == Topology::Cluster;
    });
}

QByteArray FaultSpec::text() const
{
    const auto time
        = [](Milliseconds value) -> QByteArray { return QByteArray::number(qlonglong(value.count())) + "ms"; };
    QByteArrayList parts { "at=" + time(at) };
    if (length.count() > 0)
        parts.append("for=" + time(length));
    if (every.count() > 0)
        parts.append("every=" + time(every));
    for (auto it = parameters.begin(); it != parameters.end(); ++it)
        parts.append(it.key() + '=' + it.value());
    return name + ':' + parts.join(',');
}

Result<Milliseconds> parseDuration(const QByteArray& value)
{
    constexpr Milliseconds longest { 1'000'000'000 };
    const QString typed = text(value).trimmed();
    const bool isNegative = typed.startsWith(u'-'); // a clock can jump back
    if (const auto duration = typedDuration(QStringView(typed).sliced(isNegative ? 1 : 0), Milliseconds(1), longest))
        return isNegative ? -*duration : *duration;
    return usage(
        StressText::tr("'%1' is not a valid duration (examples: 250ms, 2s, 1m)").arg(QString::fromUtf8(value)));
}

Result<FaultSpec> parseFault(const QByteArray& written)
{
    const qsizetype colon = written.indexOf(':');
    FaultSpec spec;
    spec.name = written.left(colon < 0 ? written.size() : colon);
    const Fault* const fault = findFault(spec.name);
    if (!fault) {
        QByteArrayList names;
        for (const auto& known : faults())
            names.append(known->facts().name);
        return usage(
            StressText::tr("unknown fault '%1'; valid faults: %2").arg(text(spec.name), text(names.join(", "))));
    }
    if (colon < 0)
        return spec;
    const QByteArrayList parts = written.mid(colon + 1).split(',');
    for (const QByteArray& part : parts) {
        const qsizetype equals = part.indexOf('=');
        if (equals <= 0)
            return usage(StressText::tr("%1: '%2' must have the form NAME=VALUE").arg(text(spec.name), text(part)));
        if (const Status set = setParameter(spec, fault->facts(), part.left(equals), part.mid(equals + 1)); !set)
            return fail(set.error());
    }
    return spec;
}

Status checkFault(const StressConfig& config, const FaultSpec& spec)
{
    const Fault* const fault = findFault(spec.name);
    if (!fault)
        return usage(StressText::tr("unknown fault '%1'").arg(text(spec.name)));
    if (fault->facts().needsSandbox && !config.isSandbox())
        return fail(ErrorKind::Usage,
            textForProgram(StressText::tr("%1 disrupts the server and is allowed only in a sandbox (--uri sandbox:)"),
                StressText::tr("%1 disrupts the server and is allowed only in a sandbox"))
                .arg(text(spec.name)));
    if (config.usesAdapter() && spec.name == "clock-jump")
        return usage(StressText::tr(
            "the clock-jump fault shifts only simulated clocks, so it cannot affect an adapter process"));
    const bool isCluster = !config.servers.isEmpty() && config.servers.first().topology == Topology::Cluster;
    return isCluster ? Status() : checkFaultNode(spec, config.masterCount());
}

Status checkFaultNode(const FaultSpec& spec, int nodes)
{
    if (spec.parameters.value("node", "0").toInt() >= nodes)
        return usage(
            StressText::tr("%1: no such node; there are %2 servers, numbered from node=0", nullptr, pluralCount(nodes))
                .arg(text(spec.name))
                .arg(nodes));
    return {};
}

Status checkConfig(const StressConfig& config)
{
    const Strategy* const strategy = findStrategy(config.strategy);
    if (!strategy) {
        QByteArrayList names;
        for (const auto& known : strategies())
            names.append(known->facts().name);
        return usage(StressText::tr("unknown strategy '%1'; valid strategies: %2")
                         .arg(text(config.strategy), text(names.join(", "))));
    }
    if (config.readOnly)
        return fail(ErrorKind::ReadOnly, QStringLiteral("stress"));
    if (config.production)
        return fail(ErrorKind::NotSupported,
            StressText::tr("this connection is marked as production, so stress tests are not allowed"));
    if (const Status numbers = checkNumbers(config); !numbers)
        return numbers;
    if (const Status servers = checkServers(config, *strategy); !servers)
        return servers;
    if (const Status adapter = config.usesAdapter() ? checkAdapterConfig(config) : Status(); !adapter)
        return adapter;
    for (const FaultSpec& spec : config.faults) {
        if (const Status usable = checkFault(config, spec); !usable)
            return usable;
    }
    return {};
}

} // namespace lockscope
