// SPDX-License-Identifier: GPL-3.0-or-later
// What small questions cost beside a large recording. Each is compared with a command that builds every hold of the
// same file and prints none.
#include "base/files/savefile.h"
#include "bench/commandcost.h"
#include "bench/recordedweek.h"
#include "memory/recordingplace.h"
#include "support/clifixture.h"

#include <QCoreApplication>
#include <QFileInfo>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// Writes holds of the last minutes until the file has `bytes`. `hasUniqueKeys`: each hold has a key of its own, as
/// with one lock for each order. Otherwise there are 1,000 keys.
bool recordBusyServer(const QString& file, qint64 bytes, bool hasUniqueKeys)
{
    qint64 atMs = QDateTime::currentMSecsSinceEpoch() - 600'000;
    auto segments = SegmentWriter::open(file, {}, atMs);
    if (!segments)
        return false;
    TokenSource tokens;
    DeltaWriter writer(tokens);
    writer.writeTo(std::move(*segments));
    QRandomGenerator random(1);
    std::vector<SharedLock> locks(1000);
    for (quint32 generation = 1; writer.isWriting() && QFileInfo(file).size() < bytes; ++generation) {
        atMs += 10;
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        for (quint32 slot = 0; slot < locks.size(); ++slot) {
            const QByteArray key
                = hasUniqueKeys ? QByteArray("lock:orders:" + QByteArray::number(random.generate64())) : QByteArray();
            bench::toggle(delta, locks[slot], { slot, generation }, atMs, random, key);
        }
        writer.write(delta, pastTime(atMs), atMs);
        writer.flush();
        writer.tick(pastTime(atMs));
    }
    return writer.isWriting();
}

bench::CommandCost costOfWholeRead(const QString& file)
{
    return bench::costOfCommand({ "history", "--holder", "nobody", "--in", QFile::encodeName(file) });
}

bool measureTimes(CliFixture& cli)
{
    const QString file = standardRecording({ parseConnectionUri(cli.uri()).value_or(ConnectionSpec()) });
    if (!makeFolderOf(file) || !recordBusyServer(file, 40'000'000, true))
        return false;
    cli.ask({ "SET", "lock:live", "7f9c2ba4e88f827d616045507605853e", "EX", "3600" });

    const double whole = costOfWholeRead(file).seconds;
    const auto shareOf = [whole](const QByteArrayList& words) { return bench::costOfCommand(words).seconds / whole; };
    return bench::report("small questions, a recording of 40 MB", { { u"whole_read_cpu_s"_s, whole } },
        { { "history --incidents, share of a whole read's CPU time", shareOf({ "history", "--incidents" }), 0.1 },
            { "history --actions, share of a whole read's CPU time", shareOf({ "history", "--actions" }), 0.1 },
            { "show, share of a whole read's CPU time", shareOf({ "show", "lock:live" }), 0.2 } });
}

bool measureMemory(const QString& file)
{
    // A file that has reached its limit starts again at its beginning, and grows no further.
    if (!recordBusyServer(file, RecordingLimits().bytes * 95 / 100, false))
        return false;

    const double whole = costOfWholeRead(file).mb;
    const double mb = bench::costOfCommand({ "history", "--stats", "--in", QFile::encodeName(file) }).mb;
    return bench::report("history --stats, a recording at the default limit", { { u"whole_read_mb"_s, whole } },
        { { "share of a whole read's memory", mb / whole, 0.1 }, { "MB", mb, 150 } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    CliFixture cli(cliPath());
    for (const char* name : { "LOCKSCOPE_URI", "LOCKSCOPE_AUDIT_FILE", "XDG_DATA_HOME" })
        qputenv(name, cli.environment().value(QString::fromLatin1(name)).toLocal8Bit());

    const bool isQuick = measureTimes(cli);
    return measureMemory(cli.path(u"full.lockrec"_s)) && isQuick ? 0 : 1;
}
