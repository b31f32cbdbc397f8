// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/safetysettings.h"

#include "support/testsupport.h"

#include <QTemporaryDir>

using namespace lockscope;

class SafetySettingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLimit_data();
    void theLimit();
    void withoutAFile();
};

void SafetySettingsTest::theLimit_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("limit");
    QTest::addColumn<QString>("fault");
    const auto row = [](const char* name, const char* text, int limit, const char* fault = "") {
        QTest::newRow(name) << QByteArray(text) << limit << QString::fromLatin1(fault);
    };
    row("plain", "[safety]\nmaximum-locks-per-act=50\n", 50);
    row("nothing is said", "[ui]\ntheme=dark\n", 10);
    row("a comment behind it", "[safety]\nmaximum-locks-per-act = 5 # careful\n", 5);
    row("capitals", "[Safety]\nMaximum_Locks_Per_Act=5\n", 5);
    row("quotes", "[safety]\nmaximum-locks-per-act=\"5\"\n", 5);
    row("line ends of old Macs", "[safety]\rmaximum-locks-per-act=5\r", 5);
    row("another section", "[Saftey]\nmaximum-locks-per-act=5\n", 5);
    row("twice", "[safety]\nmaximum-locks-per-act=5\n[Safety]\nmaximum-locks-per-act=50\n", 5);
    row("a word", "[safety]\n\nmaximum-locks-per-act=five\n", 1, "ini:3: ");
    row("none", "[safety]\nmaximum-locks-per-act=0\n", 1, "ini:2: ");
    row("a dotted name", "safety.maximum-locks-per-act=2\n", 2);
    row("a short name outside the section", "max-locks-per-act=2\n", 1, "ini:1: ");
    row("a colon", "[safety]\nmaximum-locks-per-act: 2\n", 1, "ini:2: ");
    row("a space", "[safety]\nmaximum-locks-per-act 2\n", 1, "ini:2: ");
    row("a full-width equals sign", "[safety]\nmaximum-locks-per-act\uFF1D2\n", 1, "ini:2: ");
    row("one line", "[safety] maximum-locks-per-act=2\n", 1, "ini:1: ");
    row("YAML", "safety:\n  maximum_locks_per_act: 2\n", 1, "ini:2: ");
    row("a comment after the header", "[safety] ; careful\nmaximum-locks-per-act=5\n", 5);
    row("an unreadable preference", "[ui]\ntheme: dark\n[safety]\nmaximum-locks-per-act=5\n", 5);
    row("misspelt", "[safety]\nmaximum-lock-per-act=5\n", 1, "ini:2: ");
}

void SafetySettingsTest::theLimit()
{
    QFETCH(QByteArray, text);
    QFETCH(int, limit);
    QFETCH(QString, fault);
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("lockscope.ini")));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    file.close();
    const SafetySettings safety = SafetySettings::read(file.fileName());
    QCOMPARE(safety.maximumLocksPerAct, limit);
    QCOMPARE(safety.faults.size(), fault.isEmpty() ? 0 : 1);
    QVERIFY2(safety.faults.value(0).contains(fault), qPrintable(safety.faults.value(0)));
}

void SafetySettingsTest::withoutAFile()
{
    const SafetySettings safety = SafetySettings::read(QStringLiteral("/nonexistent/lockscope.ini"));
    QCOMPARE(safety.maximumLocksPerAct, 10);
    QVERIFY(safety.faults.isEmpty());
}

QTEST_GUILESS_MAIN(SafetySettingsTest)
#include "tst_safetysettings.moc"
