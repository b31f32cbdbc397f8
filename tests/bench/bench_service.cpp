// SPDX-License-Identifier: GPL-3.0-or-later
// How long `stress --program` takes to judge the example service and its fixed twin, with --trigger and --work.
#include "bench/benchreport.h"
#include "support/labexamples.h"
#include "support/testprograms.h"

#include <QCoreApplication>
#include <QProcess>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr double goalSeconds = 60;

bool judgeService(const QString& file, int expectedExitCode)
{
    const ExampleShop shop;
    QElapsedTimer timer;
    timer.start();
    QProcess lab;
    lab.start(cliPath(),
        { u"stress"_s, u"--json"_s, u"--trigger"_s, shop.trigger(), u"--work"_s, u"charged"_s, u"--program"_s, u"--"_s,
            u"env"_s, u"PORT=%1"_s.arg(shop.port), testPython(), labExample(file) });
    const bool isRight = lab.waitForFinished(600'000) && lab.exitStatus() == QProcess::NormalExit
        && lab.exitCode() == expectedExitCode;
    const double seconds = bench::elapsedMs(timer) / 1000;

    const QJsonObject report = QJsonDocument::fromJson(lab.readAllStandardOutput()).object();
    return bench::report("judging a service", { { u"service"_s, file }, { u"runs"_s, report.value(u"runs") } },
        { { "seconds to the right verdict", isRight ? seconds : bench::notMeasured, goalSeconds } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const bool failsInTime = judgeService(u"shop.py"_s, 4);
    const bool passesInTime = judgeService(u"shop_fixed.py"_s, 0);
    return failsInTime && passesInTime ? 0 : 1;
}
