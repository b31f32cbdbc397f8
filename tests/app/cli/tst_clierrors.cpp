// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

using namespace lockscope;

/// An error says what to do next, in one line.
class CliErrorsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theyNameTheNextStep_data();
    void theyNameTheNextStep();
};

void CliErrorsTest::theyNameTheNextStep_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QByteArray>("told");
    QTest::newRow("command") << QStringLiteral("lst") << QByteArray("did you mean list? (see lockscope-cli help)");
    QTest::newRow("option") << QStringLiteral("list --jsn")
                            << QByteArray("did you mean --json? (see lockscope-cli help list)");
    QTest::newRow("missing key") << QStringLiteral("show") << QByteArray("a KEY (see lockscope-cli help show)");
    // The line was understood: what to do stands in the error itself.
    QTest::newRow("no such entry") << QStringLiteral("restore 99 --yes")
                                   << QByteArray("has no entry 99 (lockscope-cli audit lists the entries)");
}

void CliErrorsTest::theyNameTheNextStep()
{
    QFETCH(const QString, typed);
    QFETCH(const QByteArray, told);
    CliFixture cli(cliPath());
    const CliResult result = cli.run(typed.split(QLatin1Char(' ')));
    QCOMPARE(result.status, 2);
    QVERIFY2(result.err.endsWith(QByteArray(told + '\n')), result.err.constData());
    QCOMPARE(result.err.count('\n'), 1);
}

QTEST_GUILESS_MAIN(CliErrorsTest)
#include "tst_clierrors.moc"
