// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/cardsentences.h"
#include "cli/output/linebreaks.h"
#include "cli/output/shortcard.h"
#include "cli/output/stressreporttext.h"
#include "cli/output/texttable.h"
#include "support/testsupport.h"

using namespace lockscope;
using cli::TextTable;

class TextTableTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void columnsAreAsWideAsTheirCells();
    void aLongCellPushesItsOwnLineOnly();
    void noCellStaysWithoutItsTitle();
    void aShortCardKeepsItsWarnings();
    void aVerdictIsRepeatedOnlyIfItScrollsAway();
    void manyRowsLeaveInPieces();
    void fingerprintsAndCommandsAreNotSplit();
};

void TextTableTest::columnsAreAsWideAsTheirCells()
{
    QByteArray text;
    TextTable table({ {}, { true }, {} }, [&text](const QByteArray& piece) { text += piece; });
    table.add({ QStringLiteral("KEY"), QStringLiteral("TTL"), QStringLiteral("OWNER") });
    table.add({ QStringLiteral("锁:7"), QStringLiteral("5 s"), QString() });
    table.add({ QStringLiteral("lock:orders"), QStringLiteral("12 s"), QStringLiteral("web") });
    QVERIFY(text.isEmpty());
    table.flush();
    QCOMPARE(text,
        QByteArray("KEY           TTL  OWNER\n"
                   "锁:7          5 s\n"
                   "lock:orders  12 s  web\n"));
    table.flush();
    QCOMPARE(text.count('\n'), 3);
}

void TextTableTest::aLongCellPushesItsOwnLineOnly()
{
    QByteArray text;
    TextTable table({ { false, 4 }, {} }, [&text](const QByteArray& piece) { text += piece; });
    table.add({ QStringLiteral("abcdefgh"), QStringLiteral("1") });
    table.add({ QStringLiteral("a"), QStringLiteral("2") });
    table.flush();
    QCOMPARE(text, QByteArray("abcdefgh  1\na     2\n"));
}

void TextTableTest::noCellStaysWithoutItsTitle()
{
    QByteArray text;
    TextTable table({ {}, {} }, [&text](const QByteArray& piece) { text += piece; });
    table.foldTo({ .width = 24 });
    table.keepShortLastCells();
    table.add({ QStringLiteral("KEY"), QStringLiteral("WAITERS") });
    table.add({ QStringLiteral("lock:orders:123456"), QStringLiteral("3") });
    table.flush();
    QCOMPARE(text, QByteArray("KEY\nlock:orders:123456\n     WAITERS 3\n"));
}

void TextTableTest::aShortCardKeepsItsWarnings()
{
    using namespace Qt::StringLiterals;
    LockCard card { .verdict = u"Deadlock with lock:b"_s, .tone = CardTone::Critical, .subject = u"lock:a"_s };
    card.fact(CardFact::Holder) = { .text = u"transfer-a"_s, .note = u"renewed 1 s ago"_s };
    card.fact(CardFact::Waiters) = { .text = u"1"_s };
    card.fact(CardFact::HeldFor) = { .text = u"unknown"_s, .certainty = ValueCertainty::Unknown };
    card.warnings = QStringList { u"It may be a new hold."_s };
    card.evidence = { waiterNamesEvidence(u"transfer-b"_s), { u"Stored"_s, u"hash, 1 element"_s } };
    card.next = { .text = u"Restart one client, or run:"_s,
        .command = u"lockscope-cli force-release lock:a"_s,
        .commandWarning = u"Run it only once."_s };

    QCOMPARE(cli::shortCardText(card, {}, {}, {}),
        u"lock:a  deadlock with lock:b\n"
        "  Holder    transfer-a, renewed 1 s ago\n"
        "  Waiting   transfer-b\n"
        "  Unknown   age\n"
        "  Warning   It may be a new hold.\n"
        "Run it only once.\n"
        "Restart one client, or run: lockscope-cli force-release lock:a\n"_s);
}

void TextTableTest::aVerdictIsRepeatedOnlyIfItScrollsAway()
{
    const QString once = QStringLiteral("FAILED: a\n\nChecks:\nLoad:\n");
    const QString report = once + QStringLiteral("\nFAILED: a\n");
    QCOMPARE(cli::withOneVisibleVerdict(report, { .width = 80, .height = 24 }), once);
    QCOMPARE(cli::withOneVisibleVerdict(report, { .width = 80, .height = 5 }), report);
    QCOMPARE(cli::withOneVisibleVerdict(report, {}), report);
}

void TextTableTest::manyRowsLeaveInPieces()
{
    int pieces = 0;
    qsizetype lines = 0;
    qsizetype longest = 0;
    TextTable table({ {} }, [&](const QByteArray& piece) {
        ++pieces;
        lines += piece.count('\n');
        longest = std::max(longest, piece.size());
    });
    constexpr int rows = 35'000;
    for (int i = 0; i < rows; ++i)
        table.add({ QString::number(i) });
    table.flush();
    QCOMPARE(lines, qsizetype(rows));
    QVERIFY(pieces > 3);
    QVERIFY(longest < 100'000);
}

void TextTableTest::fingerprintsAndCommandsAreNotSplit()
{
    using namespace Qt::StringLiterals;
    const QString question = u"Type the end of #a1b2c3d4: "_s;
    for (const int width : { 16, 20 })
        QCOMPARE(cli::withSafeBreaks(question, width), u"Type the end of\n#a1b2c3d4: "_s);
    for (const int width : { 0, 26 })
        QCOMPARE(cli::withSafeBreaks(question, width), question);
    for (const int width : { 12, 16 })
        QCOMPARE(cli::withSafeBreaks(u"held by 10.0.3.7:51234"_s, width), u"held by\n10.0.3.7:51234"_s);
    QCOMPARE(cli::withSafeBreaks(u"  Fix  use one script for both steps"_s, 24),
        u"  Fix  use one script\n       for both steps"_s);
    const QString undo = u"To undo: lockscope-cli restore 7 --reason 'wrong lock'"_s;
    QCOMPARE(cli::withSafeBreaks(undo, 50), u"To undo: \n"_s + undo.sliced(9));
    QCOMPARE(cli::withSafeBreaks(u"  "_s + undo.sliced(9), 20), u"  "_s + undo.sliced(9));
    QCOMPARE(cli::wrapped(undo + u"\nDone.", 50), QStringList({ u"To undo:"_s, undo.sliced(9), u"Done."_s }));
    QCOMPARE(cli::wrapped(undo, 42),
        QStringList({ u"To undo:"_s, u"lockscope-cli restore 7 --reason \\"_s, u"'wrong lock'"_s }));
}

QTEST_GUILESS_MAIN(TextTableTest)
#include "tst_texttable.moc"
