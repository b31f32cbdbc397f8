// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/mistake.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stressjunit.h"
#include "lab/report/stresswording.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QXmlStreamReader>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// What a run comes to: its exit code, its headline, and its checks in JSON, HTML and JUnit XML.
class StressOutcomeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void exitCodes_data();
    void exitCodes();
    void aComparisonRunsTheChecksOnceAndCountsThem();
    void aFailedCheckIsTheHeadline();
    void anUndecidedCheckIsNoPass();
    void holdsThatWereCutShortAreNoPass();
    void aViolatedRunNamesItsFaultsAndOmitsZeros();
    void anUntestedFaultComesFirst();
    void aFaultThatWasCutShortComesFirst();
    void everyRemarkHasItsOwnHeading();
    void jsonListsTheChecks();
    void htmlShowsTheChecksFirstAsText();
    void junitIsWellFormedAndKeepsText();
    void junitFollowsTheExpectation();

private:
    [[nodiscard]] static QString markup() { return u"<script>a&b \"c\" ]]> %1</script>"_s; }
    [[nodiscard]] static LockCheck checkOf(const QByteArray& kind);
    [[nodiscard]] static StressReport reportWith(const QByteArrayList& kinds);
    /// The element below each test case and its message, by the case's name. Empty unless the XML is well-formed.
    [[nodiscard]] static QMap<QString, QStringList> casesOf(const QByteArray& junit);
};

LockCheck StressOutcomeTest::checkOf(const QByteArray& kind)
{
    LockCheck check;
    check.name = kind;
    check.title = u"Title of "_s + QLatin1StringView(kind);
    check.result = kind == "passed" ? CheckResult::Passed
        : kind == "remark"          ? CheckResult::Remark
        : kind == "untested"        ? CheckResult::NotTested
                                    : CheckResult::Failed;
    check.overlapsWithoutFault = kind == "overlap";
    if (check.result != CheckResult::Passed)
        check.cause = u"Cause "_s + markup();
    if (check.result == CheckResult::Failed) {
        check.fix = u"Fix "_s + markup();
        check.steps += { CheckStep::Kind::Operation, 1, u"Step "_s + markup(), u"DEL "_s + markup(), {}, true };
    }
    return check;
}

StressReport StressOutcomeTest::reportWith(const QByteArrayList& kinds)
{
    StressReport report;
    report.counters.sections = 10;
    for (const QByteArray& kind : kinds)
        report.checks += checkOf(kind);
    return report;
}

QMap<QString, QStringList> StressOutcomeTest::casesOf(const QByteArray& junit)
{
    QMap<QString, QStringList> cases;
    QXmlStreamReader xml(junit);
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement || xml.name() != u"testcase")
            continue;
        const QString name = xml.attributes().value(u"name"_s).toString();
        xml.readNextStartElement();
        cases[name] = QStringList { xml.name().toString(), xml.attributes().value(u"message"_s).toString() };
        cases[name] += xml.readElementText();
    }
    return xml.hasError() ? QMap<QString, QStringList>() : cases;
}

void StressOutcomeTest::exitCodes_data()
{
    QTest::addColumn<QByteArray>("check");
    QTest::addColumn<QByteArray>("facts");
    QTest::addColumn<int>("code");
    const auto row = [](const char* check, const char* facts, int code) {
        QTest::addRow("%s, %s", check, facts) << QByteArray(check) << QByteArray(facts) << code;
    };

    row("passed", "default", 0);
    row("untested", "default", 0);
    row("remark", "default", 0);
    row("failed", "default", 4);
    row("failed", "default stalled", 4);
    row("passed", "default stalled", 1);
    row("passed", "default violation", 4);
    row("passed", "default habit", 0);

    row("passed", "own strict", 0);
    row("untested", "own strict", 0);
    row("failed", "own strict", 4);
    row("failed", "own strict violation expect-violated", 4);
    row("remark", "own strict", 5);
    row("remark", "default strict", 5);
    row("remark", "own strict violation", 4);
    row("remark", "own strict stalled", 1);
    row("passed", "own strict habit", 5);

    row("failed", "own", 4);
    row("failed", "own compare", 0);
    row("overlap", "own compare", 4);
    row("failed", "own expect-held", 0);
    row("failed", "own stalled", 4);
    row("failed", "own expect-violated", 1);
    row("failed", "own violation expect-violated", 0);
    row("overlap", "own", 4);
    row("overlap", "own expect-held", 4);
    row("overlap", "own violation expect-violated", 0);
    row("overlap", "own expect-violated", 0);
    row("passed", "own missed", 0);
    row("passed", "own missed expect-held", 1);
}

void StressOutcomeTest::exitCodes()
{
    QFETCH(const QByteArray, check);
    QFETCH(const QByteArray, facts);
    QFETCH(const int, code);

    StressOutcome outcome { StressVerdict::Held, { checkOf(check) }, facts.contains("missed"),
        facts.contains("habit") };
    if (facts.contains("violation"))
        outcome.load = StressVerdict::Violated;
    if (facts.contains("stalled"))
        outcome.load = StressVerdict::Stalled;

    StressExpectation expectation { {}, facts.contains("own"), facts.contains("strict"), facts.contains("compare") };
    if (facts.contains("expect-"))
        expectation.verdict = facts.contains("expect-held") ? StressVerdict::Held : StressVerdict::Violated;
    QCOMPARE(stressExitCode(outcome, expectation), code);
}

void StressOutcomeTest::aComparisonRunsTheChecksOnceAndCountsThem()
{
    ComparisonReport comparison;
    QVERIFY(comparison.plan.config("lua", 0).runsChecks);
    QVERIFY(!comparison.plan.config("lua", 1).runsChecks);

    comparison.strategies.resize(2);
    comparison.strategies[0].add(RunFigures::of(reportWith({ "passed" })));
    comparison.strategies[1].add(RunFigures::of(reportWith({ "failed" })));
    comparison.strategies[1].add(RunFigures::of(reportWith({})));
    QCOMPARE(stressExitCode(StressOutcome::of(comparison), { {}, true, false, true }), 0);
    QCOMPARE(stressExitCode(StressOutcome::of(comparison), { {}, true, true }), 4);
    QCOMPARE(casesOf(comparisonToJUnit(comparison, {})).value(u"failed"_s).value(0), u"failure");
}

void StressOutcomeTest::aFailedCheckIsTheHeadline()
{
    QVERIFY(stressHeadline(reportWith({ "passed", "remark" })).contains(u"passed"));

    const StressReport failed = reportWith({ "passed", "failed" });
    QCOMPARE(stressHeadline(failed), QString(u"The lock failed 1 of the 2 checks. "_s + failed.checks.last().cause));
    QCOMPARE(failed.verdict(), StressVerdict::Held);
    QVERIFY(!loadSentence(failed).contains(u"passed"));
}

void StressOutcomeTest::anUndecidedCheckIsNoPass()
{
    StressReport report = reportWith({ "passed", "untested" });
    QCOMPARE(stressExitCode(StressOutcome::of(report), {}), 0);

    report.checks.last().isUndecided = true;
    QCOMPARE(stressExitCode(StressOutcome::of(report), {}), 1);
    QCOMPARE(stressExitCode(StressOutcome::of(report), { .isOwnExperiment = true }), 0);
    QVERIFY(stressHeadline(report).contains(u"'untested' could not run"));
}

void StressOutcomeTest::holdsThatWereCutShortAreNoPass()
{
    StressReport report = reportWith({});
    report.config.hold = { Milliseconds(45'000), Milliseconds(45'000) };
    report.counters.cutHolds = report.counters.sections;
    QCOMPARE(report.verdict(), StressVerdict::NotTested);
    QVERIFY2(loadSentence(report).contains(u"45 s"), qPrintable(loadSentence(report)));

    --report.counters.cutHolds;
    QCOMPARE(report.verdict(), StressVerdict::Held);
}

void StressOutcomeTest::aViolatedRunNamesItsFaultsAndOmitsZeros()
{
    StressReport report = reportWith({});
    report.oracle.overlaps = 2;
    QCOMPARE(violationsText(report), u"2 overlaps");

    report.oracle.fenceRegressions = 3;
    report.linearizability.kind = LinearizabilityVerdict::Kind::Violated;
    report.faults
        = { { "failover", "failover" }, { "failover", "failover" }, { "pause-client", "pause-client:at=9s" } };
    report.faultsNotInjected = { u"pause-client:at=9s"_s };
    QCOMPARE(
        violationsText(report), u"2 overlaps, 3 fencing token regressions, 1 linearizability violation under failover");
}

void StressOutcomeTest::anUntestedFaultComesFirst()
{
    StressReport report = reportWith({ "passed" });
    report.faultsNotInjected = { u"pause-client:at=9s"_s };
    QVERIFY(stressHeadline(report).startsWith(u"Some of the requested faults were not tested: pause-client:at=9s."));
}

void StressOutcomeTest::aFaultThatWasCutShortComesFirst()
{
    StressReport report = reportWith({ "passed" });
    report.config.duration = Milliseconds(2000);
    report.elapsed = 4'000'000'000;
    for (const char* const fault : { "latency:at=0", "clock-jump:at=1s", "cut:at=0,for=900ms,every=1500ms" })
        report.config.faults += parseFault(fault).value();
    QCOMPARE(faultsCutShort(report), QStringList());

    report.config.faults += parseFault("kill-master:at=500ms,for=3s").value();
    QVERIFY(stressHeadline(report).startsWith(u"The run ended before these faults did: kill-master:"));
    QVERIFY(!StressOutcome::of(report).missedFaults);
}

void StressOutcomeTest::everyRemarkHasItsOwnHeading()
{
    StressReport report = reportWith({ "remark" });
    report.checks.first().finding = findingOf(Mistake::ReleaseHidesError);
    QCOMPARE(checkTitleText(report.checks.first()), u"A failed release is not reported");
    QVERIFY(stressReportToJson(report, false).contains("Title of remark"));
}

void StressOutcomeTest::jsonListsTheChecks()
{
    const QJsonDocument json
        = QJsonDocument::fromJson(stressReportToJson(reportWith({ "passed", "failed", "remark", "untested" }), false));
    QStringList results;
    const QJsonArray checks = json[u"checks"].toArray();
    for (const auto& check : checks)
        results += check[u"result"].toString();
    QCOMPARE(results.join(u' '), u"passed failed remark not_tested");
    QCOMPARE(json[u"verdict"].toString(), u"held");

    QVERIFY(checks[0][u"cause"].isNull() && checks[0][u"fix"].isNull() && checks[0][u"steps"].isArray());
    QCOMPARE(checks[1][u"name"].toString(), u"failed");
    QCOMPARE(checks[1][u"fix"].toString(), checkOf("failed").fix);
    QCOMPARE(checks[1][u"steps"][0][u"client"].toString(), u"B");
}

void StressOutcomeTest::htmlShowsTheChecksFirstAsText()
{
    StressReport report = reportWith({ "passed", "failed" });
    report.adapterName = markup();
    const QString html = QString::fromUtf8(stressReportToHtml(report));
    QVERIFY(!html.contains(u"<script"));
    QVERIFY(!html.contains(u"verdict good"));

    const LockCheck failed = checkOf("failed");
    qsizetype at = 0;
    for (const QString& sentence : { stressHeadline(report), failed.title, failed.steps.first().text,
             failed.steps.first().command, failed.cause, failed.fix, leaseLimitsText(), loadSentence(report) }) {
        at = html.indexOf(sentence.toHtmlEscaped(), at);
        QVERIFY2(at > 0, qPrintable(sentence));
    }

    // The body closes every element that it opens.
    QXmlStreamReader body(html.mid(html.indexOf(u"<body>")).remove(u"</html>"_s));
    while (!body.atEnd())
        body.readNext();
    QVERIFY2(!body.hasError(), qPrintable(body.errorString()));
}

void StressOutcomeTest::junitIsWellFormedAndKeepsText()
{
    StressReport report = reportWith({ "passed", "failed", "remark", "untested" });
    report.notes += u"\x1b[31m"_s + QChar(0) + QChar(0xFFFF) + QChar(0xD800);
    const QByteArray junit = stressReportToJUnit(report, {});
    QVERIFY2(junit.contains(R"(tests="5" failures="1" errors="0" skipped="1")"), junit.constData());

    const QMap<QString, QStringList> cases = casesOf(junit);
    QCOMPARE(cases.size(), 5);
    QCOMPARE(cases[u"failed"_s].mid(0, 2), (QStringList { u"failure"_s, checkOf("failed").cause }));
    QVERIFY(cases[u"failed"_s].constLast().contains(checkOf("failed").steps.first().text));
    QCOMPARE(cases[u"untested"_s].constFirst(), u"skipped");
    QCOMPARE(cases[u"remark"_s].constFirst(), u"system-out");
    QVERIFY(cases[u"load"_s].constLast().contains(u"\\x1b[31m", Qt::CaseInsensitive));

    const QByteArray crashed = stressErrorToJUnit({}, makeError(ErrorKind::Adapter, markup() + u"\n\x07"));
    QCOMPARE(casesOf(crashed).value(u"load"_s).value(0), u"error");
}

void StressOutcomeTest::junitFollowsTheExpectation()
{
    StressReport report = reportWith({ "remark" });
    report.habits += { "no_ttl", u"evidence"_s, u"fix"_s };
    const auto result = [&report](const StressExpectation& expectation, const QString& name) {
        return casesOf(stressReportToJUnit(report, expectation)).value(name).value(0);
    };

    QCOMPARE(result({}, u"habit_no_ttl"_s), u"system-out");
    QCOMPARE(result({ {}, false, true }, u"habit_no_ttl"_s), u"failure");
    QCOMPARE(result({ {}, false, true }, u"remark"_s), u"failure");
    QCOMPARE(result({ StressVerdict::Violated }, u"load"_s), u"failure");

    report.oracle.overlaps = 1;
    QCOMPARE(result({ StressVerdict::Violated }, u"load"_s), u"system-out");
    QCOMPARE(result({}, u"load"_s), u"failure");
}

QTEST_GUILESS_MAIN(StressOutcomeTest)
#include "tst_stressoutcome.moc"
