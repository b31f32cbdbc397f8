// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressjunit.h"

#include "base/text/bytetext.h"
#include "errors/errortext.h"
#include "lab/like/stressliketext.h"
#include "lab/model/stresstext.h"
#include "lab/report/stressprogramtext.h"
#include "lab/report/stresswording.h"

#include <QXmlStreamWriter>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct JUnitCase {
    enum class Result : quint8 { Passed, Failure, Error, Skipped };

    QString name;
    Result result = Result::Passed;
    QString message {};
    QStringList lines {};
    qint64 elapsedMs = 0;
};

struct JUnitSuite {
    QByteArray strategy;
    QList<JUnitCase> cases;
    qint64 elapsedMs = 0;
};

/// XML 1.0 cannot contain control characters, lone surrogates, U+FFFE or U+FFFF, not even as references.
QString xmlSafeText(const QString& text)
{
    QStringList lines = text.split(u'\n');
    for (QString& line : lines)
        line = unmaskedText(line.toUtf8());
    return lines.join(u'\n').replace(QChar(0xFFFE), QChar(0xFFFD)).replace(QChar(0xFFFF), QChar(0xFFFD));
}

QString junitSeconds(qint64 milliseconds) { return QString::number(double(milliseconds) / 1000, 'f', 3); }

JUnitCase::Result junitRemarkResult(const StressExpectation& expectation)
{
    return expectation.failsOnFindings ? JUnitCase::Result::Failure : JUnitCase::Result::Passed;
}

QList<JUnitCase> junitCasesOf(const QList<LockCheck>& checks, const StressExpectation& expectation)
{
    QList<JUnitCase> cases;
    for (const LockCheck& check : checks) {
        JUnitCase one { QString::fromLatin1(check.name), JUnitCase::Result::Passed, check.cause,
            QStringList(checkHeading(check)) + checkDetailLines(check), check.elapsedMs };
        if (!check.key.isEmpty())
            one.name += QStringLiteral("[%1]").arg(displayText(check.key));
        if (check.result == CheckResult::Failed)
            one.result = JUnitCase::Result::Failure;
        else if (check.result == CheckResult::Remark)
            one.result = junitRemarkResult(expectation);
        else if (check.result == CheckResult::NotTested)
            one.result = JUnitCase::Result::Skipped;
        cases.append(one);
    }
    return cases;
}

JUnitCase junitLoadCase(const StressOutcome& outcome, const StressExpectation& expectation, const QString& sentence)
{
    JUnitCase load { QStringLiteral("load"), JUnitCase::Result::Passed, sentence, { sentence } };
    if (isLoadAsExpected(outcome, expectation))
        return load;

    load.result = JUnitCase::Result::Failure;
    if (expectation.verdict == StressVerdict::Violated && outcome.load == StressVerdict::Held)
        load.message = StressText::tr("A violation was expected, but none occurred.");
    return load;
}

void writeJUnitCase(QXmlStreamWriter& xml, const QString& suite, const JUnitCase& one)
{
    static constexpr std::array elements { "system-out", "failure", "error", "skipped" }; // by JUnitCase::Result

    xml.writeStartElement(QStringLiteral("testcase"));
    xml.writeAttribute(QStringLiteral("classname"), suite);
    xml.writeAttribute(QStringLiteral("name"), xmlSafeText(one.name));
    xml.writeAttribute(QStringLiteral("time"), junitSeconds(one.elapsedMs));

    xml.writeStartElement(QString::fromLatin1(elements.at(size_t(one.result))));
    if (one.result != JUnitCase::Result::Passed)
        xml.writeAttribute(QStringLiteral("message"), xmlSafeText(one.message));
    xml.writeCharacters(xmlSafeText(one.lines.join(u'\n')));
    xml.writeEndElement();

    xml.writeEndElement();
}

void writeJUnitSuite(QXmlStreamWriter& xml, const JUnitSuite& suite)
{
    const QString name = QStringLiteral("lockscope.stress.") + xmlSafeText(QString::fromUtf8(suite.strategy));
    const auto count = [&suite](JUnitCase::Result result) {
        return QString::number(std::ranges::count(suite.cases, result, &JUnitCase::result));
    };

    xml.writeStartElement(QStringLiteral("testsuite"));
    xml.writeAttribute(QStringLiteral("name"), name);
    xml.writeAttribute(QStringLiteral("tests"), QString::number(suite.cases.size()));
    xml.writeAttribute(QStringLiteral("failures"), count(JUnitCase::Result::Failure));
    xml.writeAttribute(QStringLiteral("errors"), count(JUnitCase::Result::Error));
    xml.writeAttribute(QStringLiteral("skipped"), count(JUnitCase::Result::Skipped));
    xml.writeAttribute(QStringLiteral("time"), junitSeconds(suite.elapsedMs));
    for (const JUnitCase& one : suite.cases)
        writeJUnitCase(xml, name, one);
    xml.writeEndElement();
}

QByteArray junitDocument(const QList<JUnitSuite>& suites)
{
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(QStringLiteral("testsuites"));
    for (const JUnitSuite& suite : suites)
        writeJUnitSuite(xml, suite);
    xml.writeEndDocument();
    return bytes;
}

} // namespace

QByteArray stressReportToJUnit(const StressReport& report, const StressExpectation& expectation)
{
    const QString sentence = report.missingCheck() ? stressHeadline(report) : loadSentence(report);
    JUnitCase load = junitLoadCase(StressOutcome::of(report), expectation, sentence);
    load.elapsedMs = report.elapsed / 1'000'000;
    load.lines += likeResultLines(report) + report.notes;

    QList<JUnitCase> cases = junitCasesOf(report.checks, expectation) << load;
    for (const LockHabit& habit : report.habits) {
        cases.append({ QStringLiteral("habit_") + QLatin1StringView(habit.kind), junitRemarkResult(expectation),
            habit.evidence, { habit.evidence, habit.fix } });
    }
    return junitDocument({ { report.config.strategy, cases, report.checksElapsedMs + load.elapsedMs } });
}

QByteArray comparisonToJUnit(const ComparisonReport& report, const StressExpectation& expectation)
{
    // One violated strategy is all that `--expect violated` asks of a comparison.
    const bool isAsExpected = isLoadAsExpected(StressOutcome::of(report), expectation);

    QList<JUnitSuite> suites;
    for (const ComparedStrategy& strategy : report.strategies) {
        const StressOutcome outcome = StressOutcome::of(strategy);
        const QString sentence = StressText::tr("Verdict of the load: %1. Runs with violations: %2 of %3.")
                                     .arg(stressVerdictName(outcome.load))
                                     .arg(strategy.violatedRuns())
                                     .arg(strategy.runs.size());
        JUnitCase load = junitLoadCase(outcome, expectation, sentence);
        if (isAsExpected)
            load.result = JUnitCase::Result::Passed;
        suites.append({ strategy.name, junitCasesOf(outcome.checks, expectation) << load });
    }
    return junitDocument(suites);
}

QByteArray stressErrorToJUnit(const StressConfig& config, const Error& error)
{
    const QString message = errorMessage(error);
    const JUnitCase load { QStringLiteral("load"), JUnitCase::Result::Error, message.section(u'\n', 0, 0),
        { message } };
    return junitDocument({ { config.strategy, { load } } });
}

QByteArray programReportToJUnit(const ProgramReport& report, const StressExpectation& expectation)
{
    const bool isJudged = report.result() != CheckResult::NotTested;
    const JUnitCase whole { QStringLiteral("program"), isJudged ? JUnitCase::Result::Passed : JUnitCase::Result::Error,
        programHeadline(report), programDetailLines(report), report.elapsedMs };
    return junitDocument({ { "program", junitCasesOf(report.checks, expectation) << whole, report.elapsedMs } });
}

} // namespace lockscope
