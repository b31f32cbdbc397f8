// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programstep.h"

#include "base/lookup.h"
#include "base/text/bytetext.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype longestStepWord = 1024;
constexpr int sandboxDatabases = 16;

QByteArray stepWordDigest(const QByteArray& word)
{
    return QCryptographicHash::hash(word, QCryptographicHash::Sha1).toHex();
}

/// The command's name, or the SHA-1 of its script, which a client may send with EVAL or with EVALSHA.
QByteArray actionOfCommand(const QByteArrayList& words)
{
    constexpr qsizetype digestLength = 40;
    const QByteArray script = words.value(1);
    if (!isScriptCall(words.first()))
        return words.first();
    const bool isDigest = script.size() == digestLength && !script.contains('(');
    return words.first() == "EVAL" && !isDigest ? stepWordDigest(script) : script.toLower();
}

/// The keys and values of MSETNX or MSETEX.
QByteArrayList pairsOfMultiSet(const QByteArrayList& words)
{
    if (words.first() == "MSETEX")
        return words.mid(2, 2 * qsizetype(std::max(0, words.value(1).toInt())));
    return words.first() == "MSETNX" ? words.mid(1) : QByteArrayList();
}

bool hasSetOption(const QByteArrayList& words, const char* option)
{
    QByteArrayList options;
    if (words.first() == "SET")
        options = words.mid(3);
    else if (words.first() == "MSETEX")
        options = words.mid(2 + pairsOfMultiSet(words).size());
    return std::ranges::any_of(options, [option](const QByteArray& word) { return word.toUpper() == option; });
}

QByteArrayList keysOfStep(const QByteArrayList& words)
{
    if (isHousekeeping(words))
        return {};

    QByteArrayList keys;
    const QByteArrayList pairs = pairsOfMultiSet(words);
    for (qsizetype i = 0; i < pairs.size(); i += 2)
        keys.append(pairs[i]);
    if (!keys.isEmpty())
        return keys;

    const bool namesOnlyKeys
        = words.first() == "DEL" || words.first() == "UNLINK" || words.first() == "MGET" || words.first() == "WATCH";
    return namesOnlyKeys ? words.mid(1) : possibleKeys(words);
}

SpelledCommands spellingOfScript(const QByteArray& source)
{
    static const QRegularExpression deletion(
        QStringLiteral(R"(['"](?:(?:h|get)?del|delex|unlink|[sz]rem)['"])"), QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression renewal(
        QStringLiteral(R"(['"]\w*(?:expire|expireat|set|setex)['"])"), QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression clock(QStringLiteral(R"(\(\s*['"](?i)time['"])"));
    static const QRegularExpression ttl(QStringLiteral(R"((?i)['"](?:p?ttl|p?expiretime|gt)['"])"));

    const QString text = QString::fromLatin1(source);
    return { text.contains(deletion), text.contains(renewal), text.contains(clock), text.contains(ttl) };
}

SpelledCommands writesOfCommand(const QByteArray& name)
{
    const bool deletes = name.contains("DEL") || name == "UNLINK" || name == "SREM" || name == "ZREM";
    const bool renews = name.contains("EXPIRE") || name.contains("SET") || name == "GETEX" || name == "PERSIST";
    return { deletes, renews, false, name.endsWith("TTL") || name.endsWith("EXPIRETIME") };
}

LockHarm harmInSnapshots(const ProgramStep& step, const ProgramKey& key)
{
    const SnapshotKey* const held = step.stateBefore(key);
    if (!held)
        return LockHarm::Unknown;
    return KeySnapshot { { *held }, step.before.requestedAt, step.before.receivedAt }.harmIn(step.after);
}

bool overwritesWhatItReads(const ProgramStep& transaction, const ProgramStep& part)
{
    return part.isPlainSet() && std::ranges::any_of(transaction.commands, [&part](const auto& command) {
        const ProgramStep earlier { { command } };
        return earlier.isRead() && command->words.mid(1).contains(part.keys.value(0).name);
    });
}

void addToTransaction(ProgramStep& transaction, const ProgramStep& part)
{
    transaction.isSwap = transaction.isSwap || part.isSwap || overwritesWhatItReads(transaction, part);
    transaction.commands.push_back(part.commands.back());
    transaction.shape += part.shape;
    transaction.keys += part.keys;
    transaction.mayDelete += part.mayDelete;
    transaction.mayRenew += part.mayRenew;
    transaction.isConditional = transaction.isConditional || part.isConditional || transaction.isSwap;
    transaction.followsRead = transaction.followsRead || part.followsRead;
    transaction.mayCompare = transaction.mayCompare || part.mayCompare;
    transaction.mayReadClock = transaction.mayReadClock || part.mayReadClock;
    transaction.mayReadTtl = transaction.mayReadTtl || part.mayReadTtl;
    transaction.hasWriteCommand = transaction.hasWriteCommand || part.hasWriteCommand;
}

} // namespace

QString programKeyText(const QByteArray& name)
{
    constexpr int keyCharacters = 80;
    return displayText(name, keyCharacters);
}

QByteArrayList ProgramStep::words() const
{
    QByteArrayList all;
    for (const auto& command : commands)
        all += isScriptCall(command->words.constFirst()) ? command->words.mid(2) : command->words;
    return all;
}

QByteArrayList ProgramStep::options() const
{
    static const QRegularExpression option(QStringLiteral("^(?:[01]?|[[:alpha:]_]{1,8})$"));
    const QByteArrayList arguments = words().mid(isScriptCall(name()) ? 1 : 0); // without the number of keys
    return itemsWhere(arguments, [](const QByteArray& word) { return QString::fromLatin1(word).contains(option); });
}

bool ProgramStep::isBlocking() const
{
    return name().startsWith("BL") || name().startsWith("BR") || name().startsWith("BZ") || name().startsWith("XREAD")
        || name().endsWith("SUBSCRIBE");
}

bool ProgramStep::isRead() const
{
    return name() == "GET" || name() == "MGET" || name() == "EXISTS" || name() == "TTL" || name() == "PTTL";
}

bool ProgramStep::readsValue() const
{
    return mayCompare || shape.contains("GET") || name() == "HEXISTS" || (reply().startsWith('$') && !hasNilReply());
}

bool ProgramStep::isPlainSet() const
{
    return (name() == "SET" || name().endsWith("SETEX")) && !isConditional && !mayCompare;
}

bool ProgramStep::hasNilReply() const
{
    return reply().startsWith('_') || reply().startsWith("$-1") || reply().startsWith("*-1");
}

bool ProgramStep::hasWritten() const
{
    const auto isSame = [](const SnapshotKey& a, const SnapshotKey& b) { return a == b && a.dump == b.dump; };
    if (!std::ranges::equal(before.keys, after.keys, isSame))
        return true;

    const bool countsChanges = name().contains("DEL") || name().contains("REM") || name().contains("EXPIRE")
        || name().endsWith("NX") || name() == "UNLINK";
    return hasWriteCommand && hasSucceeded() && !hasNilReply() && !(countsChanges && reply().startsWith(":0"));
}

const SnapshotKey* ProgramStep::stateBefore(const ProgramKey& key) const
{
    return findBy(before.keys, key, programKeyOf);
}

const SnapshotKey* ProgramStep::stateAfter(const ProgramKey& key) const
{
    return findBy(after.keys, key, programKeyOf);
}

bool ProgramStep::acquires(const ProgramKey& key) const
{
    // Lists and streams have no parts, and large keys have no dump.
    const SnapshotKey* const state = stateAfter(key);
    return (isConditional || followsRead) && !stateBefore(key) && state && !state->parts.isEmpty()
        && !state->dump.isEmpty();
}

ProgramKeys ProgramStep::acquiredKeys() const
{
    return itemsWhere(keys, [this](const ProgramKey& key) { return acquires(key); });
}

bool ProgramStep::storesValue(const ProgramKey& key) const
{
    return stateAfter(key) && (!stateBefore(key) || stateBefore(key)->dump != stateAfter(key)->dump);
}

bool ProgramStep::releases(const ProgramKey& key) const { return !stateAfter(key) && changes(key); }

bool ProgramStep::shortens(const ProgramKey& key) const
{
    constexpr qint64 roundingMs = 500;
    const SnapshotKey* const later = stateAfter(key);
    return later && later->ttlMs >= 0 && changes(key)
        && later->expiresAtMs + roundingMs < stateBefore(key)->expiresAtMs;
}

bool ProgramStep::setsFirstTtl(const ProgramKey& key) const
{
    return harmToHolder(key) == LockHarm::TtlChanged && stateBefore(key)->ttlMs < 0;
}

bool ProgramStep::changes(const ProgramKey& key) const
{
    // Before Redis 7, two readings of one expiry time may differ, so a plain read could look like a renewal.
    if (!mayWrite(key) || harmInSnapshots(*this, key) == LockHarm::Unknown)
        return false;
    const SnapshotKey* const earlier = stateBefore(key);
    const SnapshotKey* const later = stateAfter(key);
    return !later || earlier->dump != later->dump || earlier->expiresAtMs != later->expiresAtMs;
}

bool ProgramStep::misses(const ProgramKey& key) const
{
    if (!names(key) || isBlocking())
        return false;
    return !stateBefore(key) || (!stateAfter(key) && harmInSnapshots(*this, key) == LockHarm::Unknown);
}

bool ProgramStep::releasesInVain(const ProgramKey& key) const
{
    return mayDelete.contains(key) && misses(key) && !stateAfter(key);
}

// A snapshot ignores the numbers that may count something. In a lock, a long number is a deadline or an owner.
LockHarm ProgramStep::harmToHolder(const ProgramKey& key) const
{
    if (const LockHarm harm = harmInSnapshots(*this, key); harm != LockHarm::None)
        return harm;

    constexpr qsizetype longestCount = 3;
    const SnapshotKey& held = *stateBefore(key);
    const SnapshotKey& written = *stateAfter(key);
    const auto isLost = [&written](const QByteArray& number) {
        return number.size() > longestCount && !written.numbers.contains(number);
    };
    const bool isRewritten = held.type == "string" && (held.dump != written.dump || (isPlainSet() && hasWritten()));
    if (std::ranges::any_of(held.numbers.split(' '), isLost) || (held.ttlMs < 0 && isRewritten))
        return LockHarm::Overwritten;
    return held.ttlMs < 0 && written.ttlMs >= 0 ? LockHarm::TtlChanged : LockHarm::None;
}

bool ProgramStep::harms(const ProgramKey& key) const
{
    return harmToHolder(key) != LockHarm::None && harmToHolder(key) != LockHarm::Unknown;
}

QByteArray ProgramStep::verbOn(const ProgramKey& key) const
{
    QByteArray verb = mayCompare ? "?" : "";
    for (const auto& command : commands) {
        const QByteArrayList& words = command->words;
        if (!words.contains(key.name))
            continue;

        verb += actionOfCommand(words);
        for (const char* option : { "NX", "XX", "GET" })
            verb += hasSetOption(words, option) ? option : " ";
    }
    return verb;
}

ProgramStep ProgramStepReader::describe(int database, const QByteArrayList& words) const
{
    static const QSet<QByteArray> ignoreValue { "DEL", "EXPIRE", "EXPIREAT", "GETDEL", "GETEX", "GETSET", "MSETEX",
        "PERSIST", "PEXPIRE", "PEXPIREAT", "PSETEX", "SET", "SETEX", "SETNX", "UNLINK" };
    const QByteArray& name = words.first();
    const bool isScript = isScriptCall(name);

    ProgramStep step;
    step.database = database;
    for (const QByteArray& key : keysOfStep(words))
        step.keys.append({ database, key });
    step.hasWriteCommand = m_writeCommands.contains(name);

    const bool needsSameValue = hasSetOption(words, "IFEQ") || hasSetOption(words, "IFDEQ");
    const bool needsOtherValue = hasSetOption(words, "IFNE") || hasSetOption(words, "IFDNE");
    const bool needsAbsence = name.endsWith("SETNX") || hasSetOption(words, "NX");
    const bool isUnconditional = !needsSameValue && !needsOtherValue && !needsAbsence && !hasSetOption(words, "XX");
    const bool ignoresValue = ignoreValue.contains(name) || (name == "DELEX" && words.size() == 2);
    step.isSwap = name == "GETSET" || (hasSetOption(words, "GET") && isUnconditional);
    step.isConditional = isScript || needsAbsence || needsOtherValue || step.isSwap;
    step.mayCompare = isScript || needsSameValue || needsOtherValue || (step.hasWriteCommand && !ignoresValue);

    if (step.hasWriteCommand && !step.mayCompare)
        step.blindlyWritten = step.keys;

    const QByteArray action = actionOfCommand(words);
    step.shape = QByteArray::number(database) + ' ' + action + (step.isConditional ? '?' : ' ')
        + step.keys.value(0).name + '\n';

    // The source of a function is not known, so the function may do anything to its keys.
    const SpelledCommands writes
        = isScript ? m_scripts->value(action, { true, true, false, true }) : writesOfCommand(name);
    step.mayReadClock = writes.readsClock;
    step.mayReadTtl = writes.readsTtl || words.contains("GT");
    if (writes.deletes)
        step.mayDelete = step.keys;
    if (writes.renews && !needsAbsence)
        step.mayRenew = step.keys;

    QByteArrayList kept;
    for (const QByteArray& word : words)
        kept.append(word.size() > longestStepWord ? stepWordDigest(word) : word);
    step.commands.push_back(std::make_shared<ProxiedCommand>(ProxiedCommand { kept, steadyNow(), {} }));
    return step;
}

void ProgramStepReader::learnScript(const QByteArrayList& words)
{
    const bool isLoad = words.value(0) == "SCRIPT" && words.value(1).toUpper() == "LOAD";
    if (!isLoad && words.value(0) != "EVAL")
        return;

    const QByteArray source = words.value(isLoad ? 2 : 1);
    m_scripts->insert(stepWordDigest(source), spellingOfScript(source));
}

void ProgramStepReader::followReads(ProgramStep& step)
{
    for (const ProgramKey& key : std::as_const(step.keys)) {
        if (step.isRead()) {
            m_readKeys.insert(key);
        } else if (step.isPlainSet() && m_readKeys.contains(key) && m_setsAfterRead < mostComparedKeys) {
            step.followsRead = true;
            ++m_setsAfterRead;
        }
    }
}

ProgramStep ProgramStepReader::read(int connection, const QByteArrayList& words)
{
    ConnectionState& state = m_connections[connection];
    const QByteArray name = words.value(0);
    if (const int selected = words.value(1).toInt(); name == "SELECT" && selected >= 0 && selected < sandboxDatabases)
        state.database = selected;
    learnScript(words);
    ProgramStep step = describe(state.database, words.isEmpty() ? QByteArrayList { name } : words);
    followReads(step);

    if (name == "MULTI" && !state.transaction) {
        state.transaction.emplace();
        state.transaction->isConditional = state.isWatching;
        state.transaction->mayCompare = state.isWatching;
    }
    if (state.transaction) {
        state.transaction->database = state.database;
        addToTransaction(*state.transaction, step);
        if (!state.isWatching)
            state.transaction->blindlyWritten += step.blindlyWritten;
        step.isQueued = true;
        if (name == "EXEC")
            step = *state.transaction;
    }

    if (name == "WATCH" || name == "UNWATCH")
        state.isWatching = name == "WATCH";
    else if (name == "EXEC" || name == "DISCARD" || name == "RESET")
        state = { name == "RESET" ? 0 : state.database, false, std::nullopt };
    return step;
}

} // namespace lockscope
