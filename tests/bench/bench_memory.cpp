// SPDX-License-Identifier: GPL-3.0-or-later
// What a week's recording costs: how soon `diagnose` prints its incident, and how much slower `list` becomes.
// Usage: bench_memory [events a second [keys]]; the default rate fills most of a recording's default size.
#include "base/files/savefile.h"
#include "bench/benchreport.h"
#include "bench/recordedweek.h"
#include "memory/recordingplace.h"
#include "problems/incidentfile.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QCoreApplication>
#include <QFileInfo>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// As many as a recorder keeps. The last one is still open. Without the server's run ID, a diagnosis would ignore them.
bool saveWeekOfIncidents(const QString& recording, qint64 endMs, const QByteArray& serverInfo)
{
    const ServerIdentity server { .runId = serverInfo.mid(serverInfo.indexOf("run_id:") + 7, 40) };
    QList<RecordedIncident> incidents;
    for (qint64 left = 2000; left-- > 0;) {
        RecordedIncident& incident = incidents.emplace_back();
        incident.keys = { "lock:order:" + QByteArray::number(left) };
        incident.servers = { server };
        incident.lastSeenMs = endMs - left * 300'000;
        incident.startedMs = incident.lastSeenMs - 60'000;
        incident.endedMs = left == 0 ? 0 : incident.lastSeenMs;
    }
    return bool(saveIncidents(incidentFileOf(recording), incidents, mostIncidentFileBytes));
}

double millisecondsToList(CliFixture& cli, const QString& dataFolder)
{
    cli.setEnvironment(u"XDG_DATA_HOME"_s, dataFolder);
    QElapsedTimer timer;
    timer.start();
    return cli.run({ u"list"_s }).status == 0 ? bench::elapsedMs(timer) : bench::notMeasured;
}

double millisecondsToBriefing(CliFixture& cli)
{
    QElapsedTimer timer;
    timer.start();
    const std::unique_ptr<QProcess> process = cli.start({ u"diagnose"_s, u"--no-trace"_s, u"--duration"_s, u"5s"_s });
    process->setReadChannel(QProcess::StandardError);
    QByteArray text;
    while (!text.contains("Current incident") && process->waitForReadyRead(30'000))
        text += process->readAll();
    const double ms = text.contains("Current incident") ? bench::elapsedMs(timer) : bench::notMeasured;
    std::ignore = CliFixture::finish(*process);
    return ms;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const quint32 perSecond = argc > 1 ? std::max(1U, QByteArray(argv[1]).toUInt()) : 40;
    const QByteArray keys = argc > 2 ? argv[2] : "200000";
    CliFixture cli(cliPath());
    const QString recorded = cli.path(u"recorded"_s);
    qputenv("XDG_DATA_HOME", QFile::encodeName(recorded));
    const QString file = standardRecording({ parseConnectionUri(cli.uri()).value_or(ConnectionSpec()) });
    if (!makeFolderOf(file) || !bench::provideWeek(file, perSecond)
        || !saveWeekOfIncidents(file, QDateTime::currentMSecsSinceEpoch(), cli.ask({ "INFO", "server" })))
        return 1;
    cli.ask({ "EVAL",
        "for n = 1, ARGV[1] do redis.call('SET', 'cache:page:' .. n, '<p>page ' .. n .. '</p>', 'EX', 3600) end "
        "for n = 1, 200 do redis.call('SET', 'lock:orders:' .. n, redis.sha1hex(n), 'EX', 3600) end",
        "0", keys });
    cli.setEnvironment(u"XDG_DATA_HOME"_s, recorded);
    const double briefingMs = millisecondsToBriefing(cli);
    std::vector<double> ratios;
    std::vector<double> plain;
    for (int pair = 0; pair < 21; ++pair) {
        plain.push_back(millisecondsToList(cli, cli.path(u"unrecorded"_s)));
        ratios.push_back(millisecondsToList(cli, recorded) / plain.back());
    }
    const bool isMet = bench::report("memory",
        { { u"events_per_second"_s, qint64(perSecond) }, { u"keys"_s, keys.toLongLong() },
            { u"recording_mb"_s, double(QFileInfo(file).size()) / 1e6 }, { u"list_ms"_s, bench::median(plain) } },
        { { "diagnose prints the incident ms", briefingMs, 3000 },
            { "list with a recording / without", bench::median(ratios), 1.1 } });
    return isMet ? 0 : 1;
}
