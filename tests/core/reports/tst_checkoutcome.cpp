// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/checkoutcome.h"

#include "assessment/search/queryanswer.h"
#include "reports/diagnosisreport.h"
#include "reports/tracetext.h"
#include "support/testseed.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 checkStartMs = 1'800'000'000'000;
constexpr int checkedReports = 2000;

/// What a person would conclude from the first line alone.
int exitCodeOfFirstLine(const QString& report)
{
    static const QRegularExpression count(uR"([1-9]\d* problem\S* found|[Pp]roblems( not seen again)?: [1-9])"_s);
    const QString line = report.section(u'\n', 0, 0);
    if (line.contains(count))
        return 5;
    return line.contains(u"incomplete") ? 1 : 0;
}

class RandomReports {
public:
    [[nodiscard]] Incident diagnosis()
    {
        Incident incident { report(), {}, {} };
        incident.scope.needsTrace = isOneIn(2);
        if (isOneIn(2))
            incident.scope.sinceMs = checkStartMs;
        if (isOneIn(2)) {
            incident.answer = std::make_shared<QueryAnswer>(QueryAnswer {
                LockQuery("job", LockQuery::Kind::KeyOrName), isOneIn(2) ? MatchedAs::Name : MatchedAs::Nothing });
        }
        if (isOneIn(4))
            incident.slowdowns += u"Holds took longer."_s;
        return incident;
    }

    [[nodiscard]] TraceReport trace()
    {
        TraceReport trace;
        trace.isFinal = true;
        trace.coverage = coverage();
        while (isOneIn(3)) {
            TraceFinding& finding = trace.findings.emplace_back();
            finding.severity = severity();
            finding.keys = { "lock:job" };
        }
        trace.omittedWarnings = isOneIn(10) ? 1 : 0;
        if (isOneIn(4))
            trace.setStop(isOneIn(2) ? TraceStop::MonitorRefused : TraceStop::Cancelled, u"It stopped."_s);
        return trace;
    }

    [[nodiscard]] ProblemReport furtherProblems()
    {
        ProblemReport further;
        if (isOneIn(5))
            further.problems.push_back(problem(TraceSeverity::Warning));
        return further;
    }

private:
    [[nodiscard]] bool isOneIn(int count) { return m_random.bounded(count) == 0; }
    [[nodiscard]] TraceSeverity severity() { return TraceSeverity(m_random.bounded(3)); }

    [[nodiscard]] static Problem problem(TraceSeverity severity)
    {
        Problem problem = Problem::of(Rule::RepeatedExpiry, severity, TraceCertainty::Observed);
        problem.keys = { "lock:job" };
        return problem;
    }

    [[nodiscard]] Coverage coverage()
    {
        Coverage coverage = Coverage::complete();
        while (isOneIn(2))
            coverage.add({ BlindSpot::Kind(m_random.bounded(BlindSpot::kindCount)), u"a gap"_s, !isOneIn(3) });
        return coverage;
    }

    [[nodiscard]] ProblemReport report()
    {
        ProblemReport report;
        report.coverage = coverage();
        report.takenAtMs = checkStartMs + 10'000;
        while (isOneIn(3)) {
            Problem& added = report.problems.emplace_back(problem(severity()));
            if (isOneIn(2))
                added.resolve(Resolution(m_random.bounded(resolutionCount)), checkStartMs + (isOneIn(2) ? 1 : -1));
        }
        if (isOneIn(6))
            report.settled.emplace_back(problem(severity())).resolve(Resolution::Declared, checkStartMs);
        while (isOneIn(2))
            report.groups.emplace_back().result = isOneIn(3) ? GroupResult::Unverified : GroupResult::Working;
        return report;
    }

    QRandomGenerator m_random { testSeed() };
};

} // namespace

class CheckOutcomeTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFirstLineOfADiagnosisGivesItsExitCode();
    void theFirstLineOfATraceGivesItsExitCode();
    void onlyADeclinedTraceIsNoGap();
};

void CheckOutcomeTest::theFirstLineOfADiagnosisGivesItsExitCode()
{
    RandomReports reports;
    QSet<int> codes;
    for (int i = 0; i < checkedReports; ++i) {
        const Incident incident = reports.diagnosis();
        const int code = incident.outcome().exitCode();
        const QString line = incidentFirstLine(incident);
        QVERIFY2(exitCodeOfFirstLine(line) == code, qPrintable(line));
        codes.insert(code);

        if (code == 5)
            QVERIFY(!QJsonDocument::fromJson(incidentToJson(incident))[u"problems"].toArray().isEmpty());
    }
    QCOMPARE(codes, QSet<int>({ 0, 1, 5 }));
}

void CheckOutcomeTest::theFirstLineOfATraceGivesItsExitCode()
{
    RandomReports reports;
    QSet<int> codes;
    for (int i = 0; i < checkedReports; ++i) {
        const TraceReport trace = reports.trace();
        const ProblemReport further = reports.furtherProblems();
        const int code = outcomeOfTrace(trace, further).exitCode();
        const QString text = traceToText(trace, further, 0, 1);
        QVERIFY2(exitCodeOfFirstLine(text) == code, qPrintable(text));
        QVERIFY2(code != 0 || trace.isComplete(), qPrintable(text));
        codes.insert(code);
    }
    QCOMPARE(codes, QSet<int>({ 0, 1, 5 }));
}

void CheckOutcomeTest::onlyADeclinedTraceIsNoGap()
{
    for (int number = 0; number < BlindSpot::kindCount; ++number) {
        const auto kind = BlindSpot::Kind(number);
        ProblemReport report;
        report.coverage = Coverage({ kind, u"a gap"_s });
        const bool isOfTrace = kind == BlindSpot::Kind::TraceNotRun || kind == BlindSpot::Kind::WaitersUnseen;
        QCOMPARE(outcomeOfDiagnosis(report, { .needsTrace = true }).exitCode(), 1);
        QCOMPARE(outcomeOfDiagnosis(report, { .needsTrace = false }).exitCode(), isOfTrace ? 0 : 1);
    }
}

QTEST_GUILESS_MAIN(CheckOutcomeTest)
#include "tst_checkoutcome.moc"
