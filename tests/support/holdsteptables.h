// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/search/queryanswer.h"
#include "reports/diagnosisreport.h"
#include "reports/facts/holdsteptext.h"
#include "support/replay/replay.h"
#include "support/storycapture.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

// The steps of a hold, from a capture or from the diagnosis of a scenario.

namespace lockscope {

inline HoldStepTable stepTableOf(const TraceReport& report, ShownHold shown, const QByteArray& key = storyKey)
{
    const FactSheet sheet { .key = key, .activity = keyActivityOf(report, 0, key) };
    return holdStepTable(&sheet, shown);
}

/// The rows without their times.
inline QStringList stepsWithoutTimes(const HoldStepTable& table)
{
    QStringList rows;
    for (const HoldStepRow& row : table.rows)
        rows += QStringLiteral("%1 %2 %3")
                    .arg(row.client, row.command, row.outcome.section(QStringLiteral(", until"), 0, 0))
                    .simplified();
    return rows;
}

inline QStringList oddStepsOf(const MonitorCapture& capture)
{
    return stepsWithoutTimes(stepTableOf(storyReportOf(capture), ShownHold::Odd));
}

inline Incident incidentWithSteps(const replay::Scenario& scenario, const QByteArray& argument = {})
{
    replay::ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    replay::Replay observer(workload, true);
    if (!argument.isEmpty())
        observer.ask(LockQuery::ofArgument(argument));

    Incident incident { observer.diagnose(), {}, {} };
    if (const std::optional<QueryAnswer>& answer = observer.answer())
        incident.answer = std::make_shared<const QueryAnswer>(*answer);
    incident.facts = observer.facts(incident.diagnosis);
    return incident;
}

/// `lines` are those of a scenario.
inline replay::Scenario scenarioOfLines(const QByteArray& lines)
{
    const QTemporaryDir folder;
    if (QFile file(folder.filePath(QStringLiteral("one.scenarios"))); file.open(QIODevice::WriteOnly))
        file.write("scenario one\n" + lines);
    return replay::readScenarios(folder.path()).value(0);
}

inline Incident incidentWithSteps(const QByteArray& lines, const QByteArray& argument = {})
{
    return incidentWithSteps(scenarioOfLines(lines), argument);
}

inline QString shortReportOf(const Incident& incident)
{
    return incidentToText(incident, false, 80, TextReader::Person);
}

inline QJsonArray jsonListOf(const Incident& incident, QStringView name)
{
    const QJsonObject document = QJsonDocument::fromJson(incidentToJson(incident)).object();
    return document[name].toArray();
}

} // namespace lockscope
