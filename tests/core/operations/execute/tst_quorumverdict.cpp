// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/quorumverdict.h"

#include <QTest>

using namespace lockscope;

namespace {

using Answers = std::vector<RoundAnswer>;

/// One letter a master: y yes, t taken, m missing, f never reached, u nobody knows whether it ran, p no permission.
Answers answersFrom(const QByteArray& letters)
{
    Answers answers;
    for (const char letter : letters) {
        RoundAnswer answer;
        answer.vote = letter == 'y' ? NodeVote::Yes
            : letter == 't'         ? NodeVote::Taken
            : letter == 'm'         ? NodeVote::Missing
                                    : NodeVote::Failed;
        answer.mayHaveRun = letter == 'u';
        if (answer.vote == NodeVote::Failed)
            answer.error = makeError(letter == 'p' ? ErrorKind::Permission
                    : letter == 'u'                ? ErrorKind::Timeout
                                                   : ErrorKind::ConnectionLost);
        answers.push_back(answer);
    }
    return answers;
}

QStringList namesFor(qsizetype masters)
{
    QStringList names;
    for (qsizetype i = 0; i < masters; ++i)
        names.append(QStringLiteral("m%1").arg(i));
    return names;
}

/// One word a master: a token, `-` nothing there, `!` no answer; and the TTL behind a slash.
std::vector<Result<LockInspection>> looksFrom(const QByteArray& text)
{
    std::vector<Result<LockInspection>> looks;
    for (const QByteArray& word : text.split(' ')) {
        if (word == "!") {
            looks.emplace_back(fail(ErrorKind::Timeout));
            continue;
        }
        LockInspection look;
        look.exists = look.hasToken = word != "-";
        look.token = look.exists ? word.split('/').first() : QByteArray();
        look.ttlMs = word.contains('/') ? word.split('/').last().toInt() : -1;
        looks.emplace_back(look);
    }
    return looks;
}

/// r released, d done, n unneeded, g gone, c changed, x refused, u unknown.
ForceReleaseResult resultFrom(const QByteArray& letters, LockAct act)
{
    static const QByteArray known = "rdngcxu";
    static constexpr ReleaseOutcome outcomes[]
        = { ReleaseOutcome::Released, ReleaseOutcome::Done, ReleaseOutcome::Unneeded, ReleaseOutcome::AlreadyGone,
              ReleaseOutcome::HolderChanged, ReleaseOutcome::Refused, ReleaseOutcome::OutcomeUnknown };
    ForceReleaseResult result;
    result.target.act = act;
    for (const char letter : letters) {
        NodeRelease node;
        node.outcome = outcomes[known.indexOf(letter)];
        node.token = QByteArray(1, letter);
        if (letter == 'x' || letter == 'u')
            node.error = makeError(letter == 'x' ? ErrorKind::Permission : ErrorKind::OutcomeUnknown);
        result.nodes.append(node);
    }
    return result;
}

} // namespace

/// What the answers of several masters, or of one, come to.
class QuorumVerdictTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whyAnAcquireFailed_data();
    void whyAnAcquireFailed();
    void whyALockIsNotHeld_data();
    void whyALockIsNotHeld();
    void onlyWhatIsOursIsUndone_data();
    void onlyWhatIsOursIsUndone();
    void aLookIsWhatMostHave_data();
    void aLookIsWhatMostHave();
    void theOldValueIsThatOfTheHolder_data();
    void theOldValueIsThatOfTheHolder();
    void anActIsWhatTheMastersMadeOfIt_data();
    void anActIsWhatTheMastersMadeOfIt();
};

void QuorumVerdictTest::whyAnAcquireFailed_data()
{
    QTest::addColumn<QByteArray>("answers");
    QTest::addColumn<ErrorKind>("kind");
    const auto row = [](const char* answers, ErrorKind kind) { QTest::newRow(answers) << QByteArray(answers) << kind; };
    row("ytt", ErrorKind::Taken);
    row("yttt", ErrorKind::Taken);
    row("yytt", ErrorKind::Taken);
    row("ytf", ErrorKind::NoQuorum); // the last one could have decided
    row("ttf", ErrorKind::Taken);
    row("yff", ErrorKind::NoQuorum);
    row("ppp", ErrorKind::Permission);
    row("ppf", ErrorKind::NoQuorum);
    row("uuu", ErrorKind::NoQuorum);
    row("t", ErrorKind::Taken);
    row("m", ErrorKind::Taken); // a fencing number that somebody else has had
    row("f", ErrorKind::ConnectionLost);
    row("p", ErrorKind::Permission);
    row("u", ErrorKind::OutcomeUnknown);
}

void QuorumVerdictTest::whyAnAcquireFailed()
{
    QFETCH(QByteArray, answers);
    QFETCH(ErrorKind, kind);
    const Error refusal = acquireRefusal(namesFor(answers.size()), answersFrom(answers));
    QCOMPARE(refusal.kind, kind);
    // Who failed is named.
    for (qsizetype i = 0; kind == ErrorKind::NoQuorum && i < answers.size(); ++i)
        QCOMPARE(
            refusal.detail.contains(QStringLiteral("m%1: ").arg(i)), QByteArrayView("fpu").contains(answers.at(i)));
}

void QuorumVerdictTest::whyALockIsNotHeld_data()
{
    QTest::addColumn<QByteArray>("answers");
    QTest::addColumn<ErrorKind>("kind");
    const auto row = [](const char* answers, ErrorKind kind) { QTest::newRow(answers) << QByteArray(answers) << kind; };
    row("ytt", ErrorKind::NotHeld);
    row("ymm", ErrorKind::Expired);
    row("ytm", ErrorKind::Expired);
    row("yttm", ErrorKind::NotHeld);
    row("ytf", ErrorKind::NoQuorum); // two could still have it
    row("tmf", ErrorKind::Expired);
    row("ttf", ErrorKind::NotHeld);
    row("ppp", ErrorKind::Permission);
    row("t", ErrorKind::NotHeld);
    row("m", ErrorKind::NotHeld);
    row("f", ErrorKind::ConnectionLost);
    row("u", ErrorKind::OutcomeUnknown);
}

void QuorumVerdictTest::whyALockIsNotHeld()
{
    QFETCH(QByteArray, answers);
    QFETCH(ErrorKind, kind);
    QCOMPARE(holdRefusal(namesFor(answers.size()), answersFrom(answers)).kind, kind);
}

void QuorumVerdictTest::onlyWhatIsOursIsUndone_data()
{
    QTest::addColumn<QByteArray>("answers");
    QTest::addColumn<bool>("isOwnToken");
    QTest::addColumn<QByteArray>("undone"); // + where the token is released
    const auto row = [](const char* answers, bool isOwnToken, const char* undone) {
        QTest::addRow("%s %s", answers, isOwnToken ? "own" : "chosen")
            << QByteArray(answers) << isOwnToken << QByteArray(undone);
    };
    row("yuf", true, "++-");
    row("tuf", true, "-+-");
    row("u", true, "+");
    row("yuf", false, "++-");
    row("yut", false, "+--"); // it may be the one that holds the lock there
    row("uuf", false, "---"); // nobody has said that it was free
    row("u", false, "-");
    row("y", false, "+");
}

void QuorumVerdictTest::onlyWhatIsOursIsUndone()
{
    QFETCH(QByteArray, answers);
    QFETCH(bool, isOwnToken);
    QFETCH(QByteArray, undone);
    QByteArray found;
    for (size_t i = 0; i < size_t(answers.size()); ++i)
        found += mayHoldOurs(answersFrom(answers), i, isOwnToken) ? '+' : '-';
    QCOMPARE(found, undone);
}

void QuorumVerdictTest::aLookIsWhatMostHave_data()
{
    QTest::addColumn<QByteArray>("looks");
    QTest::addColumn<QByteArray>("token"); // `-` nothing, `!` no quorum
    QTest::addColumn<int>("ttl");
    QTest::newRow("all") << QByteArray("a/300 a/100 a/200") << QByteArray("a") << 100;
    QTest::newRow("most") << QByteArray("b/50 a/200 a/100") << QByteArray("a") << 100;
    QTest::newRow("one without TTL") << QByteArray("a a/100 a") << QByteArray("a") << 100;
    QTest::newRow("none with TTL") << QByteArray("a a a") << QByteArray("a") << -1;
    QTest::newRow("a minority is shown") << QByteArray("- a/100 -") << QByteArray("a") << 100;
    QTest::newRow("gone") << QByteArray("- - -") << QByteArray("-") << -1;
    QTest::newRow("gone, one silent") << QByteArray("- ! -") << QByteArray("-") << -1;
    QTest::newRow("two silent") << QByteArray("a/100 ! !") << QByteArray("!") << 0;
    QTest::newRow("two silent of four") << QByteArray("a/100 a/90 ! !") << QByteArray("a") << 90;
}

void QuorumVerdictTest::aLookIsWhatMostHave()
{
    QFETCH(QByteArray, looks);
    QFETCH(QByteArray, token);
    QFETCH(int, ttl);
    const std::vector<Result<LockInspection>> all = looksFrom(looks);
    const Result<LockInspection> seen = quorumLook(namesFor(qsizetype(all.size())), all);
    if (token == "!") {
        QVERIFY(!seen);
        QCOMPARE(seen.error().kind, ErrorKind::NoQuorum);
        return;
    }
    QVERIFY(seen);
    QCOMPARE(seen->exists, token != "-");
    QCOMPARE(seen->token, token == "-" ? QByteArray() : token);
    QCOMPARE(seen->ttlMs, qint64(ttl));
    QCOMPARE(seen->nodes.size(), qsizetype(all.size()));
    for (qsizetype i = 0; i < seen->nodes.size(); ++i) {
        QCOMPARE(seen->nodes.at(i).node, QStringLiteral("m%1").arg(i));
        QCOMPARE(seen->nodes.at(i).error.has_value(), looks.split(' ').at(i) == "!");
    }
}

void QuorumVerdictTest::theOldValueIsThatOfTheHolder_data()
{
    QTest::addColumn<QByteArray>("looks");
    QTest::addColumn<QByteArray>("expected"); // empty: any token
    QTest::addColumn<int>("master");
    QTest::newRow("the shortest lease") << QByteArray("a/300 b/50 a/100") << QByteArray("a") << 2;
    QTest::newRow("the token that was seen") << QByteArray("a/300 b/50 a/100") << QByteArray("b") << 1;
    QTest::newRow("any: what most have") << QByteArray("b/50 a/300 a/100") << QByteArray() << 2;
    QTest::newRow("a lease without end is the longest") << QByteArray("a a/100 !") << QByteArray("a") << 1;
    QTest::newRow("no lease has an end") << QByteArray("a a -") << QByteArray("a") << 0;
    QTest::newRow("nobody") << QByteArray("a/300 a/50 -") << QByteArray("c") << -1;
}

void QuorumVerdictTest::theOldValueIsThatOfTheHolder()
{
    QFETCH(QByteArray, looks);
    QFETCH(QByteArray, expected);
    QFETCH(int, master);
    ForceReleaseTarget target;
    target.expectedToken = expected;
    target.anyToken = expected.isEmpty();
    const Result<LockInspection> seen = quorumLook(namesFor(3), looksFrom(looks));
    QVERIFY(seen);
    QCOMPARE(holdingMaster(*seen, target), qsizetype(master));
}

void QuorumVerdictTest::anActIsWhatTheMastersMadeOfIt_data()
{
    QTest::addColumn<QByteArray>("nodes");
    QTest::addColumn<LockAct>("act");
    QTest::addColumn<ReleaseOutcome>("outcome");
    QTest::addColumn<bool>("isUndone");
    const auto row = [](const char* nodes, LockAct act, ReleaseOutcome outcome, bool isUndone = false) {
        QTest::addRow("%s %d", nodes, int(act)) << QByteArray(nodes) << act << outcome << isUndone;
    };
    row("rrr", LockAct::Release, ReleaseOutcome::Released);
    row("rgc", LockAct::Release, ReleaseOutcome::Released);
    row("rxg", LockAct::Release, ReleaseOutcome::Released);
    row("rcc", LockAct::Release, ReleaseOutcome::HolderChanged);
    row("ggc", LockAct::Release, ReleaseOutcome::HolderChanged);
    row("ggg", LockAct::Release, ReleaseOutcome::AlreadyGone);
    row("rxx", LockAct::Release, ReleaseOutcome::Refused);
    row("rxu", LockAct::Release, ReleaseOutcome::OutcomeUnknown); // both could still have it
    row("ruu", LockAct::Release, ReleaseOutcome::OutcomeUnknown);
    row("ngg", LockAct::Shorten, ReleaseOutcome::Unneeded);
    row("dgg", LockAct::Shorten, ReleaseOutcome::Done);
    row("ddg", LockAct::TakeOver, ReleaseOutcome::Done);
    row("dgg", LockAct::TakeOver, ReleaseOutcome::Refused, true);
    row("dgg", LockAct::HandBack, ReleaseOutcome::Refused);
    row("duu", LockAct::TakeOver, ReleaseOutcome::OutcomeUnknown); // the others may have it, too
    row("dug", LockAct::TakeOver, ReleaseOutcome::OutcomeUnknown);
    row("xxg", LockAct::TakeOver, ReleaseOutcome::Refused);
}

void QuorumVerdictTest::anActIsWhatTheMastersMadeOfIt()
{
    QFETCH(QByteArray, nodes);
    QFETCH(LockAct, act);
    QFETCH(ReleaseOutcome, outcome);
    QFETCH(bool, isUndone);
    ForceReleaseResult result = resultFrom(nodes, act);
    sumUpAct(result);
    QCOMPARE(result.outcome, outcome);
    QCOMPARE(fellShort(result), isUndone);
    const bool isFailure = outcome == ReleaseOutcome::Refused || outcome == ReleaseOutcome::OutcomeUnknown;
    QCOMPARE(result.error.has_value(), isFailure);
}

QTEST_GUILESS_MAIN(QuorumVerdictTest)
#include "tst_quorumverdict.moc"
