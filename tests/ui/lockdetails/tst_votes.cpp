// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionstrip.h"
#include "lockdetails/lockfacts.h"
#include "locktable/lockcolumns.h"
#include "ui/onscreen.h"

#include <QLabel>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

/// What the window says of a quorum group.
class VotesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theDetailsNameEachMaster();
    void theTableHasTheVotesInWords();
    void theStripCountsTheMasters();

private:
    static WatchStatus status(bool thirdIsUp);
    static LockRecord record(SteadyTime now);
};

WatchStatus VotesTest::status(bool thirdIsUp)
{
    WatchStatus status;
    status.link = LinkState::Ready;
    status.quorum = 2;
    for (const char* name : { "a:6379", "b:6379", "c:6379" }) {
        NodeStatus node;
        node.name = QString::fromLatin1(name);
        node.link = LinkState::Ready;
        node.version = "7.0.15";
        node.clockOffset = Milliseconds(12);
        status.nodes.append(node);
    }
    if (!thirdIsUp) {
        status.nodes[2].link = LinkState::Lost;
        status.nodes[2].error = makeError(ErrorKind::Connect, QStringLiteral("refused"));
    }
    return status;
}

LockRecord VotesTest::record(SteadyTime now)
{
    LockRecord record;
    record.key = "lock:a";
    record.token = "tok-1";
    record.state = LockState::Minority;
    record.deadline = now + 30s;
    record.verifiedAt = record.firstSeen = now;
    auto votes = std::make_shared<LockVotes>();
    votes->byNode = { LockVote { true, true, false, "tok-1", now + 30s },
        LockVote { true, true, false, "tok-2", noDeadline }, LockVote {} };
    votes->quorum = 2;
    votes->winning = 1;
    votes->isSplit = true;
    record.extras.set(&LockExtras::votes, votes);
    return record;
}

void VotesTest::theDetailsNameEachMaster()
{
    const SteadyTime now = SystemClock::instance().now();
    const auto votesOf = [now](const LockRecord& lock, const WatchStatus& status) {
        const QList<CardEvidence> lines = watchEvidence(lock, status, now);
        const auto votes = std::ranges::find(lines, QStringLiteral("Votes"), &CardEvidence::label);
        return votes == lines.end() ? QString() : votes->text;
    };
    const QString text = votesOf(record(now), status(false));
    QVERIFY2(text.contains(QStringLiteral("a:6379: tok-1, 30.0 s left")), qPrintable(text));
    QVERIFY2(text.contains(QStringLiteral("b:6379: tok-2, no TTL")), qPrintable(text));
    QVERIFY2(text.contains(QStringLiteral("c:6379: unreachable")), qPrintable(text));
    QVERIFY(votesOf(record(now), status(true)).contains(QStringLiteral("c:6379: no such key")));
    LockRecord plain = record(now);
    plain.extras.set(&LockExtras::votes, {});
    QCOMPARE(votesOf(plain, status(true)), QString());
}

void VotesTest::theTableHasTheVotesInWords()
{
    const SteadyTime now = SystemClock::instance().now();
    LockRecord lock = record(now);
    QCOMPARE(lockCellText(lock, LockColumn::State, now), QStringLiteral("split 1/3"));
    auto votes = std::make_shared<LockVotes>(*lock.extras->votes);
    votes->isSplit = false;
    lock.extras.set(&LockExtras::votes, votes);
    QCOMPARE(lockCellText(lock, LockColumn::State, now), QStringLiteral("no quorum 1/3"));
    votes->winning = 3;
    lock.state = LockState::Quorum;
    QCOMPARE(lockCellText(lock, LockColumn::State, now), QStringLiteral("held 3/3"));
}

void VotesTest::theStripCountsTheMasters()
{
    Session session;
    ConnectionStrip strip(session);
    strip.show();
    session.setStatus(status(false));
    const auto said = [&strip](const QString& text) {
        const auto widgets = strip.findChildren<QWidget*>();
        return std::any_of(widgets.begin(), widgets.end(), [&text](const QWidget* widget) {
            return widget->isVisible()
                && (widget->accessibleName().contains(text) || widget->toolTip().contains(text)
                    || (qobject_cast<const QLabel*>(widget)
                        && qobject_cast<const QLabel*>(widget)->text().contains(text)));
        });
    };
    QVERIFY(said(QStringLiteral("2 of 3 masters up")));
    QVERIFY(said(QStringLiteral("c:6379: unreachable")));
    QVERIFY(said(QStringLiteral("clock offset 12 ms")));
    session.setStatus(status(true));
    QVERIFY(said(QStringLiteral("3 of 3 masters up")));
    WatchStatus single = status(true);
    single.nodes.resize(1);
    session.setStatus(single);
    QVERIFY(!said(QStringLiteral("masters up")));
}

QTEST_MAIN(VotesTest)
#include "tst_votes.moc"
