// SPDX-License-Identifier: GPL-3.0-or-later
// What the command line costs at a usual size and at ten times that: processor time should grow as the job does, and
// memory stay bounded. The locks are listed, and the audit log is, as text and as JSON; connections are imported.
// Usage: bench_growth [the larger number of locks]; the audit log has a quarter as many entries.
#include "audit/auditappender.h"
#include "bench/benchreport.h"
#include "bench/commandcost.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <array>
#include <cmath>

using namespace lockscope;

namespace {

constexpr int factor = 10;

/// `small` and `large` are the same job, the second one ten times the size.
bool report(const char* name, const bench::CommandCost& small, const bench::CommandCost& large, double mostMb)
{
    return bench::report(name,
        { { QStringLiteral("cpu_s"), small.seconds }, { QStringLiteral("cpu_s_at_ten_times"), large.seconds },
            { QStringLiteral("mb"), small.mb } },
        { { "times the processor's work at ten times the size", large.seconds / small.seconds, 20 },
            { "resident MB at ten times the size", large.mb, mostMb } });
}

void fill(BlockingClient& client, int locks)
{
    client.run({ "EVAL",
        "for i = 1, ARGV[1] do redis.call('SET', 'lock:orders:' .. i, "
        "string.format('f47ac10b-58cc-4372-a567-%012d', i), 'PX', 3600000) end",
        "0", QByteArray::number(locks) });
}

bool benchLists(int locks)
{
    auto server = SandboxServer::start();
    if (!server)
        return false;
    BlockingClient client((*server)->socketPath());
    const QByteArray uri = "unix://" + (*server)->socketPath().toUtf8();
    const QList<QByteArray> asText { "--uri", uri, "--match", "lock:*", "--pace", "full", "--quiet", "list" };
    const QList<QByteArray> asJson = asText + QList<QByteArray> { "--json" };
    fill(client, locks / factor);
    const std::array<bench::CommandCost, 2> small { bench::costOfCommand(asText), bench::costOfCommand(asJson) };
    fill(client, locks);
    const bool isTextGood = report("list as text", small[0], bench::costOfCommand(asText), 400);
    return report("list --json", small[1], bench::costOfCommand(asJson), 400) && isTextGood;
}

bool benchAudit(int entries, const QTemporaryDir& folder)
{
    const QString file = folder.filePath(QStringLiteral("audit.sqlite"));
    qputenv("LOCKSCOPE_AUDIT_FILE", file.toUtf8());
    AuditAppender log(file);
    AuditIntent intent;
    intent.server = QStringLiteral("127.0.0.1:6379");
    intent.action = auditaction::forceRelease;
    intent.family = "plain";
    intent.reason = QStringLiteral("benchmark");
    const auto append = [&](int count) {
        constexpr int batch = 10'000;
        bool good = true;
        for (int left = count; left > 0 && good; left -= batch) {
            intent.key = "lock:orders:" + QByteArray::number(left);
            good = log.appendIntents(QList<AuditIntent>(std::min(left, batch), intent)).has_value();
        }
        return good;
    };
    if (!append(entries / factor))
        return false;
    const std::array<bench::CommandCost, 2> small { bench::costOfCommand({ "audit" }),
        bench::costOfCommand({ "audit", "--json" }) };
    if (!append(entries - entries / factor))
        return false;
    const bool isTextGood = report("audit as text", small[0], bench::costOfCommand({ "audit" }), 100);
    return report("audit --json", small[1], bench::costOfCommand({ "audit", "--json" }), 100) && isTextGood;
}

bool benchImport(const QTemporaryDir& folder)
{
    constexpr int connections = 9000;
    const auto importOf = [&](int count) {
        qputenv("XDG_CONFIG_HOME", folder.filePath(QString::number(count)).toUtf8());
        QJsonArray list;
        for (int i = 0; i < count; ++i)
            list.append(QJsonObject { { QStringLiteral("name"), QStringLiteral("server %1").arg(i) },
                { QStringLiteral("host"), QStringLiteral("host%1").arg(i) }, { QStringLiteral("port"), 6379 } });
        const QString path = folder.filePath(QStringLiteral("connections%1.json").arg(count));
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly))
            return bench::CommandCost();
        file.write(QJsonDocument(QJsonObject { { QStringLiteral("connections"), list } }).toJson());
        file.close();
        return bench::costOfCommand({ "connections", "--import", path.toUtf8() });
    };
    const bench::CommandCost small = importOf(connections / factor);
    return report("connections --import", small, importOf(connections), 100);
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const int rows = argc > 1 ? QByteArray(argv[1]).toInt() : 1'000'000;
    const QTemporaryDir folder;
    // Nobody's settings have a say, and none are written.
    for (const char* place : { "XDG_CONFIG_HOME", "XDG_DATA_HOME" })
        qputenv(place, folder.path().toUtf8());
    const bool areListsGood = benchLists(rows);
    const bool isAuditGood = benchAudit(rows / 4, folder);
    return benchImport(folder) && areListsGood && isAuditGood ? 0 : 1;
}
