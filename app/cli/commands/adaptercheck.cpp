// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/adaptercheck.h"

#include "base/text/jsonwriter.h"
#include "cli/output/clitext.h"
#include "lab/model/stressadaptercheck.h"
#include "lab/report/stressoutcome.h"

#include <QEventLoop>

namespace lockscope::cli {

namespace {

int adapterCheckStatus(const AdapterCheckReport& report)
{
    int status = 0;
    for (const AdapterCheckStep& step : report.steps) {
        if (step.outcome != AdapterCheckStep::Outcome::Failed)
            continue;
        if (step.kind == AdapterCheckStep::Kind::Exclusion)
            return stressExitCode({ StressVerdict::Violated }, {});
        status = exitStatus(ErrorKind::Adapter);
    }
    return status;
}

QByteArray adapterCheckJson(const AdapterCheckReport& report)
{
    return jsonLine([&](JsonWriter& json) {
        json.field("passed", adapterCheckStatus(report) == 0);
        json.fieldOrNull("adapter_name", report.name);
        json.objects("steps", report.steps, [&](const AdapterCheckStep& step) {
            json.field("step", adapterStepName(step.kind));
            json.field("outcome", adapterOutcomeName(step.outcome));
            json.field("message", step.text);
        });
    });
}

QByteArray adapterCheckText(const AdapterCheckReport& report)
{
    QString text = report.name.isEmpty() ? QString() : QString(report.name + u'\n');
    for (const AdapterCheckStep& step : report.steps) {
        const QString outcome = step.outcome == AdapterCheckStep::Outcome::Passed ? Cli::tr("passed")
            : step.outcome == AdapterCheckStep::Outcome::Warning                  ? Cli::tr("warning")
                                                                                  : Cli::tr("FAILED");
        text += outcome.leftJustified(9) + QString(adapterStepName(step.kind)).leftJustified(11) + step.text + u'\n';
    }
    return text.toUtf8();
}

} // namespace

Result<int> runAdapterCheck(Session& session, const StressConfig& config)
{
    QEventLoop loop;
    AdapterCheckReport report;
    report.failure = makeError(ErrorKind::Cancelled);
    const std::unique_ptr<QObject> check = startAdapterCheck(config, [&](const AdapterCheckReport& result) {
        report = result;
        loop.quit();
    });
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminationRequested, &loop, &QEventLoop::quit);
    loop.exec();
    if (!session.invocation().json)
        session.writeReport(adapterCheckText(report));
    if (report.failure)
        return fail(*report.failure);
    if (session.invocation().json)
        session.write(adapterCheckJson(report));
    return adapterCheckStatus(report);
}

} // namespace lockscope::cli
