// SPDX-License-Identifier: GPL-3.0-or-later

// Properties of a force-release, checked on a real server for every lock in the families' fixtures.
#include "families/familyfilewatcher.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/release/releasereview.h"
#include "support/buildpaths.h"
#include "support/deploymentfixture.h"
#include "support/familyfixture.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QDir>
#include <QEventLoop>
#include <QFutureWatcher>
#include <QRegularExpression>

#include <map>
#include <set>

namespace lockscope {

class ReleasePropertiesTest final : public QObject, public DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void everyFamilyIsCovered();
    void onlySelectedHoldersAreRemoved();
    void forecastEqualsOutcome();

private:
    /// A fixture's lock, and the commands that create it.
    struct Sample {
        QByteArray origin; ///< file and line
        QList<QByteArrayList> commands;
        QByteArray key;
        FamilyId family = FamilyId::None;
    };
    /// By key and element name. The value of a string has an empty name.
    using Database = std::map<std::pair<QByteArray, QByteArray>, QByteArray>;

    void addSamples(const QString& name, const QByteArray& text);
    LockInspection load(const Sample& sample);
    Sample loadWithAwkwardKey(const Sample& sample);
    void addHolders(const LockInspection& lock);
    void disturb(const QByteArray& key);
    Database database();
    static ReleaseReview plan(LiveDeployment& deployment, const Sample& sample, const std::optional<QByteArray>& token);
    QByteArrayList someOf(const QByteArrayList& tokens);
    void chooseAction(ReleaseReview& review);
    void checkRelease(const Sample& original, LiveDeployment& deployment);
    void checkRestore(const QByteArray& key, const QList<ForceReleaseResult>& results, const Database& before);
    void checkForecast(const Sample& original, LiveDeployment& deployment);
    static QByteArray unexpectedChange(
        const Database& before, const Database& after, const LockInspection& lock, const QByteArrayList& released);
    quint32 below(qsizetype limit) { return m_random.bounded(quint32(limit)); }

    QList<Sample> m_samples;
    QRandomGenerator m_random;
    std::unique_ptr<LiveDeployment> m_deployment;
    std::unique_ptr<LiveDeployment> m_withoutScripts;
    std::set<ReleaseOutcome> m_outcomes;
    int m_awkwardKeys = 0;
    int m_partialReleases = 0;
    int m_restores = 0;
};

namespace {

// The places for holders that no built-in family uses.
constexpr const char* propertyDeclarations = R"([family own-field]
key = account:<id>
type = hash
holder = field locked_by
count = field depth
auxiliary = info:<id>
[family own-fields]
key = readers:<id>
type = hash
ignore = mode
mode = read
[family own-set]
key = team:<id>
type = set
mode = semaphore
[family own-list]
key = slots:<id>
type = list
holder = elements
mode = semaphore
[family own-queue]
key = line:<id>
type = list
[family own-string]
key = gate:<id>
auxiliary = note:<id>
wake-list = bell:<id>
)";
constexpr const char* propertyFixture = R"(case a field among data
> HSET account:seven locked_by worker-1 depth 2 balance 100 name Ada
> SET info:seven x
lock account:seven family own-field ttl no
case fields
> HSET readers:seven mode read worker-1 1 worker-2 1
lock readers:seven family own-fields mode read ttl no
case members
> SADD team:seven worker-1 worker-2
lock team:seven family own-set mode semaphore ttl no
case elements
> RPUSH slots:seven worker-1 worker-2 worker-3
lock slots:seven family own-list mode semaphore ttl no
case a queue
> RPUSH line:seven worker-1 worker-2
lock line:seven family own-queue ttl no
case a string with side keys
> SET gate:seven worker-1
> SET note:seven x
lock gate:seven family own-string ttl no
)";

constexpr qint64 propertyLeaseMs = 600'000;

/// await() polls, which would take most of this test's time.
template <typename T> Result<T> awaitPromptly(QFuture<Result<T>> future)
{
    QEventLoop loop;
    QFutureWatcher<Result<T>> watcher;
    QObject::connect(&watcher, &QFutureWatcherBase::finished, &loop, &QEventLoop::quit);
    watcher.setFuture(future);
    loop.exec();
    return future.takeResult();
}

/// What the documentation says that a release of these holders may change besides the lock's own key.
bool isDocumentedSideKey(const QByteArray& key, const LockInspection& lock, const QByteArrayList& released)
{
    const auto isHoldKey = [&key](QByteArray token) {
        return key.contains(QByteArray(':' + token.replace(":write", "") + ":rwlock_timeout:"));
    };
    return actingFamily(FamilyRegistry::instance(), lock.family).releaseKeys(lock.key).contains(key)
        || lock.together.contains(key) || std::any_of(released.begin(), released.end(), isHoldKey);
}

bool isElementOfHolder(const QByteArray& name, const QByteArray& value, const QByteArray& token)
{
    const QByteArray permits = token.left(token.lastIndexOf('_') + 1);
    const bool isMultiLockField = name.startsWith(QByteArray(token + ':')) || token == QByteArray(name + ':' + value);
    return name == token || value == token || name == "depth" || isMultiLockField
        || (!permits.isEmpty() && name.startsWith(permits));
}

} // namespace

void ReleasePropertiesTest::addSamples(const QString& name, const QByteArray& text)
{
    const FixtureFile fixture = parseFixture(name, text);
    QVERIFY2(fixture.faults.isEmpty(), qPrintable(fixture.faults.join(QLatin1Char('\n'))));
    for (const FamilyCase& one : fixture.cases) {
        for (const ExpectedLock& lock : one.locks) {
            m_samples.append({ name.toUtf8() + ':' + QByteArray::number(lock.line), one.commands, lock.key,
                FamilyRegistry::instance().byName(lock.family) });
        }
    }
}

void ReleasePropertiesTest::initTestCase()
{
    begin();
    // Every action waits for the audit log to reach the disk, which would take most of this test's time.
    if (auto inMemory = std::make_unique<QTemporaryDir>(QStringLiteral("/dev/shm/lockscope-")); inMemory->isValid()) {
        m_folder = std::move(inMemory);
        m_auditFile = m_folder->filePath(QStringLiteral("audit.sqlite"));
    }
    m_random.seed(testSeed());
    QFile declarations(m_folder->filePath(QStringLiteral("families.conf")));
    QVERIFY(declarations.open(QIODevice::WriteOnly) && declarations.write(propertyDeclarations) > 0);
    declarations.close();
    FamilyFileWatcher families(declarations.fileName());
    families.load();
    QVERIFY2(families.isGood(), qPrintable(families.faultTexts().join(QLatin1Char('\n'))));

    const QDir folder(sourceDir("/tests/core/families/fixtures"));
    const QStringList names = folder.entryList({ QStringLiteral("*.txt") }, QDir::Files, QDir::Name);
    for (const QString& name : names) {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::ReadOnly));
        addSamples(name, file.readAll());
    }
    addSamples(QStringLiteral("declared"), propertyFixture);

    DeploymentOptions options;
    options.watchLocks = false;
    options.timeout = Milliseconds(60'000);
    m_deployment = start(options);
    ask({ "ACL", "SETUSER", "noscripts", "on", ">secret", "~*", "&*", "+@all", "-eval", "-evalsha" });
    const Result<ConnectionSpec> spec
        = parseConnectionUri(QStringLiteral("unix://noscripts:secret@") + m_server->socketPath());
    VERIFY_RESULT(spec);
    options.specs = { *spec };
    m_withoutScripts = start(options);
    QVERIFY(m_deployment && m_withoutScripts);
}

void ReleasePropertiesTest::cleanupTestCase()
{
    m_deployment.reset();
    m_withoutScripts.reset();
}

void ReleasePropertiesTest::everyFamilyIsCovered()
{
    const QByteArrayList names = FamilyRegistry::instance().names();
    for (const QByteArray& name : names) {
        const FamilyId family = FamilyRegistry::instance().byName(name);
        const auto isOfFamily = [family](const Sample& sample) { return sample.family == family; };
        QVERIFY2(std::any_of(m_samples.cbegin(), m_samples.cend(), isOfFamily), name.constData());
    }
}

/// Leases are extended, so that nothing expires on a slow machine.
LockInspection ReleasePropertiesTest::load(const Sample& sample)
{
    ask({ "FLUSHALL" });
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    QList<QByteArrayList> commands = sample.commands;
    for (QByteArrayList& words : commands) {
        for (QByteArray& word : words)
            word = withTimes(word, word.contains("@now-") || word.contains("@seconds-") ? now : now + propertyLeaseMs);
        const BlockingClient::Answer reply = m_client->run(words);
        if (words.size() > 1 && reply.type != '-')
            m_client->run({ "PEXPIRE", words.at(1), QByteArray::number(propertyLeaseMs), "XX" });
    }
    return awaitPromptly(m_deployment->inspect({ sample.key })).value_or(LockInspection());
}

/// Inserts awkward bytes into a word of the key, and of the side keys that share it, where the family allows that.
ReleasePropertiesTest::Sample ReleasePropertiesTest::loadWithAwkwardKey(const Sample& sample)
{
    static const QByteArrayList awkward { " a b", "*?[x]", "\\", "'\"$(id)`", "\r\n", QByteArray("\0z", 2), "\xff\xfe",
        "\xe8\xae\xa2\xe5\x8d\x95", "%s%1", QByteArray(600, 'k') };
    static const QRegularExpression wordPattern(QStringLiteral("[A-Za-z0-9]+"));
    const LockInspection original = load(sample);
    QByteArrayList words;
    for (auto matches = wordPattern.globalMatch(QString::fromLatin1(sample.key)); matches.hasNext();)
        words.append(matches.next().captured().toLatin1());
    std::shuffle(words.begin(), words.end(), m_random);
    for (const QByteArray& word : std::as_const(words)) {
        const QByteArray replacement = word + awkward.at(below(awkward.size()));
        Sample renamed = sample;
        renamed.key.replace(word, replacement);
        for (QByteArrayList& command : renamed.commands) {
            if (command.size() > 1)
                command[1].replace(word, replacement);
        }
        const LockInspection found = load(renamed);
        if (found.family == original.family && found.holders.size() == original.holders.size() && found.exists
            && found.noLock.isEmpty()) {
            ++m_awkwardKeys;
            addHolders(found);
            return renamed;
        }
    }
    addHolders(load(sample));
    return sample;
}

/// Gives a shared lock up to three more holders, whose tokens differ from the first holder's in one character.
void ReleasePropertiesTest::addHolders(const LockInspection& lock)
{
    if (lock.holders.empty() || (lock.mode != LockMode::Read && lock.mode != LockMode::Semaphore))
        return;
    const QByteArray value = ask({ lock.type == "hash" ? "HGET" : "ZSCORE", lock.key, lock.token });
    const quint32 count = 1 + below(3);
    for (quint32 i = 0; i < count; ++i) {
        QByteArray token = lock.token;
        token[token.startsWith("SH:") ? 3 : 0] = char('2' + i); // MediaWiki's tokens begin with their mode
        if (lock.type == "hash")
            ask({ "HSET", lock.key, token, value });
        else if (lock.type == "zset")
            ask({ "ZADD", lock.key, value, token });
        else if (lock.type == "set")
            ask({ "SADD", lock.key, token });
    }
}

ReleasePropertiesTest::Database ReleasePropertiesTest::database()
{
    Database all;
    const BlockingClient::Answer keys = m_client->run({ "KEYS", "*" });
    for (const BlockingClient::Answer& name : keys.items) {
        const QByteArray& key = name.text;
        const QByteArray type = ask({ "TYPE", key });
        const std::map<QByteArray, QByteArrayList> reads { { "string", { "GET", key } }, { "hash", { "HGETALL", key } },
            { "set", { "SMEMBERS", key } }, { "zset", { "ZRANGE", key, "0", "-1", "WITHSCORES" } },
            { "list", { "LRANGE", key, "0", "-1" } } };
        const BlockingClient::Answer content
            = m_client->run(reads.contains(type) ? reads.at(type) : QByteArrayList { "DUMP", key });
        const bool hasValues = type == "hash" || type == "zset";
        if (content.type != '*')
            all[{ key, {} }] = content.text;
        for (qsizetype i = 0; i < content.items.size(); i += hasValues ? 2 : 1)
            all[{ key, content.items.at(i).text }] += hasValues ? content.items.at(i + 1).text : QByteArray("+");
    }
    return all;
}

/// A string's family can depend on the scripts in the server's cache, so it is taken from the fixture.
ReleaseReview ReleasePropertiesTest::plan(
    LiveDeployment& deployment, const Sample& sample, const std::optional<QByteArray>& token)
{
    ReleaseReview review = ReleaseReview::ofKeys({ { sample.key, token } });
    Result<ReleaseImpact> impact = awaitPromptly(deployment.assess({ sample.key }));
    if (impact && impact->seen.type == "string" && impact->seen.noLock.isEmpty() && impact->seen.hasToken
        && FamilyRegistry::instance().family(sample.family).releaseTransaction(sample.key))
        impact->seen.family = sample.family;
    review.setImpact(0, impact);
    return review;
}

QByteArrayList ReleasePropertiesTest::someOf(const QByteArrayList& tokens)
{
    QByteArrayList some = tokens;
    std::shuffle(some.begin(), some.end(), m_random);
    return some.mid(0, 1 + below(some.size()));
}

QByteArray ReleasePropertiesTest::unexpectedChange(
    const Database& before, const Database& after, const LockInspection& lock, const QByteArrayList& released)
{
    const QLatin1StringView family = FamilyRegistry::instance().name(lock.family);
    const bool containsData = family == QLatin1StringView("huey") || family.startsWith(QLatin1StringView("own-field"))
        || family == QLatin1StringView("own-queue");
    // With its last holder, a key loses the fields that describe the lock. A writer owns the read holds beside it.
    const bool isWholeLock = released.size() >= qsizetype(lock.holders.size())
        || (lock.mode == LockMode::Write && released.contains(lock.token));
    Database both = before;
    both.insert(after.begin(), after.end());
    for (const auto& element : both) {
        const auto& [key, name] = element.first;
        const bool isKept = after.contains(element.first);
        if (isKept && before.contains(element.first) && after.at(element.first) == element.second)
            continue;
        const auto isOfHolder = [&element](const QByteArray& token) {
            return isElementOfHolder(element.first.second, element.second, token);
        };
        const bool isRemoved = !isKept
            && ((isWholeLock && (!containsData || name == "mode"))
                || std::any_of(released.begin(), released.end(), isOfHolder));
        if (key == lock.key ? !isRemoved && lock.type != "string" : !isDocumentedSideKey(key, lock, released))
            return key + " / " + name;
    }
    return {};
}

void ReleasePropertiesTest::checkRelease(const Sample& original, LiveDeployment& deployment)
{
    const Sample sample = loadWithAwkwardKey(original);
    ask({ "SET", sample.key + "-neighbour", "data" });
    ask({ "HSET", "bystander", sample.key, "data" });
    ReleaseReview review = plan(deployment, sample, std::nullopt);
    const LockInspection lock = review.at(0).found;
    const QByteArrayList holders = holderTokens(lock.holders);
    if (holders.size() > 1)
        review.choose(0, someOf(holders));
    else if (!lock.hasToken)
        review.setAim(ReleaseAim::AllShown);
    const QByteArray about = sample.origin + ' ' + sample.key.toPercentEncoding() + ": ";
    // A number that the fixture calls a lock only on a server that has its library's scripts.
    if (!lock.held || !lock.noLock.isEmpty())
        return;
    QVERIFY2(review.targetCount() == 1, about.constData());
    const QByteArrayList released = review.holdersAt(0);
    const Database before = database();
    const auto results = awaitPromptly(deployment.forceRelease({ review.targets(), QStringLiteral("test"), {}, true }));
    VERIFY_RESULT(results);
    for (const ForceReleaseResult& result : *results)
        QVERIFY2(result.outcome == ReleaseOutcome::Released,
            QByteArray(about + releaseOutcomeName(result.outcome).data()).constData());
    const Database after = database();
    QVERIFY2(after != before, about.constData());
    const QByteArray change = unexpectedChange(before, after, lock, released);
    QVERIFY2(change.isEmpty(), QByteArray(about + change).constData());
    for (const QByteArray& token : released)
        QVERIFY2(!after.contains({ sample.key, token }) || token.isEmpty(),
            QByteArray(about + "still has " + token).constData());
    m_partialReleases += released.size() < holders.size() ? 1 : 0;
    checkRestore(sample.key, *results, before);
}

/// Restoring every released holder gives the lock's key its former content.
void ReleasePropertiesTest::checkRestore(
    const QByteArray& key, const QList<ForceReleaseResult>& results, const Database& before)
{
    for (const ForceReleaseResult& result : results) {
        if (!result.canRestore)
            return;
        const Result<RestoreResult> restored = awaitPromptly(m_deployment->restore({ result.auditId, {} }));
        VERIFY_RESULT(restored);
        // A counter keeps its key, and the next waiter of a queue holds the lock now.
        if (restored->outcome == RestoreOutcome::KeyExists
            && (ask({ "TYPE", key }) == "string" || key.startsWith("line")))
            return;
        // DistributedLock admits no reader while a writer holds the lock or waits for it.
        if (key.endsWith(".readers") && before.contains({ key.chopped(7) + "writer", {} })) {
            QCOMPARE(restored->outcome, RestoreOutcome::KeyExists);
            return;
        }
        QVERIFY2(restored->outcome == RestoreOutcome::Restored, key.constData());
    }
    // A member whose deadline has passed holds nothing, and disappears with the last live holder.
    const auto contentOf = [&key, now = double(QDateTime::currentMSecsSinceEpoch())](Database all) {
        std::erase_if(all, [&key, now](const auto& element) {
            const double deadline = element.first.second.isEmpty() ? 0 : element.second.toDouble();
            return element.first.first != key || (deadline > now - double(propertyLeaseMs) && deadline < now);
        });
        return all;
    };
    QVERIFY2(contentOf(database()) == contentOf(before), key.left(60).constData());
    ++m_restores;
}

void ReleasePropertiesTest::onlySelectedHoldersAreRemoved()
{
    for (const Sample& sample : std::as_const(m_samples)) {
        const LockFamily& family = FamilyRegistry::instance().family(sample.family);
        const bool hasTransaction = family.releaseTransaction(sample.key).has_value();
        checkRelease(sample, *m_deployment);
        checkRelease(sample, hasTransaction ? *m_withoutScripts : *m_deployment);
        if (QTest::currentTestFailed())
            return;
    }
    qInfo("%d locks, %d awkward keys, %d partial releases, %d restores", int(m_samples.size()), m_awkwardKeys,
        m_partialReleases, m_restores);
    QVERIFY(m_awkwardKeys > m_samples.size() && m_partialReleases > 5 && m_restores > m_samples.size());
}

/// Sometimes the key is not what the operator expects.
void ReleasePropertiesTest::disturb(const QByteArray& key)
{
    const quint32 kind = below(12);
    if (kind > 3)
        return;
    ask({ kind == 3 ? "PERSIST" : "DEL", key });
    if (kind == 1)
        ask({ "HSET", key, "state", "up", "since", "1633430000" });
    else if (kind == 2)
        ask({ "XADD", key, "*", "event", "1" });
}

void ReleasePropertiesTest::chooseAction(ReleaseReview& review)
{
    static constexpr LockAct acts[]
        = { LockAct::Release, LockAct::Release, LockAct::Shorten, LockAct::AddTtl, LockAct::TakeOver };
    ReleaseAct act;
    act.act = acts[below(std::ssize(acts))];
    if (needsTtl(act.act))
        act.ttlMs = below(2) == 0 ? propertyLeaseMs / 10 : 1000 * propertyLeaseMs;
    review.setAct(act);
    const QByteArrayList holders = holderTokens(review.at(0).found.holders);
    const quint32 aim = below(4);
    if (aim == 0)
        review.expect(0, "another-token");
    else if (aim == 1 && act.act == LockAct::Release)
        review.setAim(ReleaseAim::Whoever);
    else if (holders.size() > 1)
        review.choose(0, someOf(holders).mid(0, act.act == LockAct::TakeOver ? 1 : -1));
}

/// The targets are sent even if the plan would hold them back, so that the server confirms each predicted refusal.
void ReleasePropertiesTest::checkForecast(const Sample& original, LiveDeployment& deployment)
{
    const Sample sample = loadWithAwkwardKey(original);
    disturb(sample.key);
    ReleaseReview review = plan(deployment, sample, std::nullopt);
    chooseAction(review);
    const QList<ForceReleaseResult> expected = review.expectedOutcomes();
    const bool isSent = review.forecast(0).isSent();
    const LockInspection& lock = review.at(0).found;
    const std::optional<Error>& refusal = expected.first().error;
    // The plan alone makes these decisions: the operator named no holder, no holder is left, or the lock's value is a
    // deadline that makes a TTL unnecessary.
    const bool hasOwnDeadline = expected.first().outcome == ReleaseOutcome::Unneeded && lock.type == "string"
        && !lock.holders.empty() && lock.holders.front().ttlMs >= 0;
    if (!isSent
        && (hasOwnDeadline || !lock.held || !lock.noLock.isEmpty() || (refusal && refusal->kind == ErrorKind::Usage)))
        return;
    QList<ForceReleaseTarget> targets;
    for (const ForceReleaseResult& one : expected)
        targets.append(one.target);
    const Database before = database();
    const auto results = awaitPromptly(deployment.forceRelease({ targets, QStringLiteral("test"), {}, true }));
    VERIFY_RESULT(results);
    for (qsizetype i = 0; i < targets.size(); ++i) {
        const ReleaseOutcome predicted = expected.at(i).outcome;
        const ReleaseOutcome actual = results->at(i).outcome;
        const QByteArray about = sample.origin + ' ' + lockActName(targets.at(i).act).data() + " of a " + lock.type
            + ": predicted " + releaseOutcomeName(predicted).data() + ", was " + releaseOutcomeName(actual).data();
        // A target that is held back can have several reasons, and the server may report another one first.
        const bool isHarmless = actual != ReleaseOutcome::Released && actual != ReleaseOutcome::Done;
        QVERIFY2(isSent ? actual == predicted : isHarmless && database() == before, about.constData());
        m_outcomes.insert(predicted);
    }
}

void ReleasePropertiesTest::forecastEqualsOutcome()
{
    for (const Sample& sample : std::as_const(m_samples)) {
        const bool isString
            = FamilyRegistry::instance().family(sample.family).releaseTransaction(sample.key).has_value();
        for (int round = 0; round < (isString ? 2 : 6) && !QTest::currentTestFailed(); ++round)
            checkForecast(sample, below(5) == 0 ? *m_withoutScripts : *m_deployment);
        if (QTest::currentTestFailed())
            return;
    }
    QCOMPARE(m_outcomes.size(), size_t(6)); // all but NotSent and OutcomeUnknown
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ReleasePropertiesTest)
#include "tst_releaseproperties.moc"
