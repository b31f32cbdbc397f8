// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/unreadablekeys.h"

#include <QTest>

using namespace lockscope;

class UnreadableKeysTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachScanKeepsItsFirstRefusal();
    void aDeletedKeyIsNotCounted();

private:
    [[nodiscard]] static KeyReading refused(const QByteArray& key)
    {
        KeyReading reading;
        reading.sample.key = key;
        reading.outcome = KeyReading::Outcome::Hidden;
        reading.error = makeError(ErrorKind::Permission, QString::fromLatin1(key));
        return reading;
    }
};

void UnreadableKeysTest::eachScanKeepsItsFirstRefusal()
{
    UnreadableKeys unreadable;
    unreadable.note(refused("a"), {});
    unreadable.note(refused("b"), {});
    QCOMPARE(unreadable.keys().count(), 2U);
    QCOMPARE(unreadable.refusal().value().detail, QStringLiteral("a"));
    unreadable.beginPass();
    unreadable.note(refused("b"), {});
    unreadable.keys().endPass();
    QCOMPARE(unreadable.keys().count(), 1U);
    QCOMPARE(unreadable.refusal().value().detail, QStringLiteral("b"));
}

void UnreadableKeysTest::aDeletedKeyIsNotCounted()
{
    UnreadableKeys unreadable;
    unreadable.note(refused("a"), {});
    ChangeHints deleted;
    deleted.finalVerb = KeyVerb::Deleted;
    unreadable.note(refused("a"), deleted);
    QCOMPARE(unreadable.keys().count(), 0U);
}

QTEST_GUILESS_MAIN(UnreadableKeysTest)
#include "tst_unreadablekeys.moc"
