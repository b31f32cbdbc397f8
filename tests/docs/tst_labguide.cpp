// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/clifixture.h"
#include "support/labexamples.h"
#include "support/testfiles.h"
#include "support/testprograms.h"

#include <QProcess>
#include <QRegularExpression>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// Runs the steps of "Test your own lock" on the shipped examples.
class LabGuideTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aStepPrintsWhatTheGuideShows_data();
    void aStepPrintsWhatTheGuideShows();
    void theFixesAreThoseOfTheExamples();

private:
    const QString m_guide = QString::fromUtf8(fileContents(sourceDir("/docs/test-your-own-lock.md")));
};

void LabGuideTest::aStepPrintsWhatTheGuideShows_data()
{
    QTest::addColumn<int>("exitCode");
    QTest::newRow("export.py") << 4;
    QTest::newRow("export_fixed.py") << 0;
    QTest::newRow("shop.py") << 4;
    QTest::newRow("shop_fixed.py") << 0;
}

void LabGuideTest::aStepPrintsWhatTheGuideShows()
{
    SKIP_WITHOUT(testPython());
    SKIP_WITHOUT(u"curl"_s);
    QFETCH(const int, exitCode);
    const QString file = QString::fromLatin1(QTest::currentDataTag());
    const QRegularExpression block(uR"(\$ lockscope-cli (.*) python3 %1\n((?s).*?)\n```)"_s.arg(file));
    const QRegularExpressionMatch step = block.match(m_guide);
    QVERIFY(step.hasMatch());

    const ExampleShop shop;
    CliFixture cli(cliPath());
    cli.setEnvironment(u"PORT"_s, shop.port);
    cli.setEnvironment(u"no_proxy"_s, u"*"_s);
    QString options = step.captured(1);
    options.replace(u"8000"_s, shop.port).replace(u'\'', u'"');
    const CliResult result = cli.run(QProcess::splitCommand(options) << testPython() << labExample(file));
    QVERIFY2(result.status == exitCode, result.out.constData());

    // The guide wraps lines, and marks omitted ones with an ellipsis.
    const QString printed = QString::fromUtf8(result.out).simplified();
    const QStringList excerpts = step.captured(2).split(u"\n…"_s, Qt::SkipEmptyParts);
    qsizetype position = 0;
    for (const QString& excerpt : excerpts) {
        position = printed.indexOf(excerpt.simplified(), position);
        QVERIFY2(position >= 0, qPrintable(u"%1\nis not in\n%2"_s.arg(excerpt, printed)));
    }
}

void LabGuideTest::theFixesAreThoseOfTheExamples()
{
    const QStringList blocks = m_guide.split(u"```python\n"_s).mid(1);
    const QStringList files { u"export_fixed.py"_s, u"shop_fixed.py"_s };
    QCOMPARE(blocks.size(), files.size());

    for (qsizetype index = 0; index < files.size(); ++index) {
        const QString source = QString::fromUtf8(fileContents(labExample(files[index])));
        const QStringList lines = blocks[index].section(u"```"_s, 0, 0).split(u'\n');
        for (const QString& line : lines)
            QVERIFY2(source.contains(line), qPrintable(line));
    }
}

QTEST_GUILESS_MAIN(LabGuideTest)
#include "tst_labguide.moc"
