// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/declaredfamily.h"

#include "base/clock.h"
#include "base/text/bytetext.h"
#include "families/declared/declaredownlock.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/elements.h"
#include "families/model/ownerfield.h"
#include "families/model/ownerhints.h"
#include "families/model/releasescripts.h"
#include "families/model/stringfamily.h"
#include "families/model/wakeups.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* otherType
    = QT_TRANSLATE_NOOP("lockscope::FamilyFile", "the key has a different type than the one declared");
constexpr const char* otherToken
    = QT_TRANSLATE_NOOP("lockscope::FamilyFile", "the token does not match the declared format");
constexpr const char* onlyReleased = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "A lock from a declared family can be modified only if its token is stored in a string key. Other locks can be "
    "released but not modified.");
constexpr const char* declaredNoHolder = QT_TRANSLATE_NOOP(
    "lockscope::FamilyFile", "the key has no holder information at the location that this family declares");
constexpr const char* missingTtl = QT_TRANSLATE_NOOP("lockscope::FamilyFile", "the key has no TTL");
constexpr const char* unwantedTtl = QT_TRANSLATE_NOOP("lockscope::FamilyFile", "the key has a TTL");
constexpr const char* tooLong = QT_TRANSLATE_NOOP("lockscope::FamilyFile", "the value is too long to be a token");

constexpr const char* auxiliaryRole = QT_TRANSLATE_NOOP("lockscope::Roles", "auxiliary key, deleted with the lock");
constexpr const char* keptRole = QT_TRANSLATE_NOOP("lockscope::Roles", "auxiliary key, kept");
constexpr const char* declaredQueueRole = QT_TRANSLATE_NOOP("lockscope::Roles", "waiter queue");
constexpr const char* wakeRole = QT_TRANSLATE_NOOP("lockscope::Roles", "list used to wake a waiter");
constexpr const char* declaredFenceRole = QT_TRANSLATE_NOOP("lockscope::Roles", "fencing counter");
constexpr const char* undeclaredWaiters
    = QT_TRANSLATE_NOOP("lockscope::Waiters", "No waiter queue or channel is declared for this lock library.");

constexpr const char* deletesLock = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the lock and its auxiliary keys if the lock still has this token, and wakes waiters as declared in the "
    "families file.");
constexpr const char* deletesField = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the lock's field if it still contains this token, and wakes waiters as declared in the families file. The "
    "other fields of the hash are kept.");
constexpr const char* removesHolder = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Removes this holder if it is still present, and wakes waiters as declared in the families file. When no holder "
    "remains, the lock and its auxiliary keys are deleted.");

QLatin1StringView placeName(HolderPlace place)
{
    static constexpr const char* names[] = { "value", "field", "fields", "members", "first", "last", "elements" };
    return QLatin1StringView(names[int(place)]);
}

QByteArray factOf(const NameTemplate& what, const FamilyDeclaration& family)
{
    QList<QByteArray> words;
    for (const QByteArray& placeholder : family.keys.front().placeholders())
        words.append('<' + placeholder + '>');
    return what.expand("KEY", family.keys.front().placeholders(), words);
}

QByteArray keysFactOf(const FamilyDeclaration& family)
{
    const QLatin1StringView type = keyTypeName(family.type);
    QByteArray text = '`' + family.keyTexts.join("`, `") + "`: " + QByteArray(type.data(), type.size());
    std::vector<NameTemplate> beside = family.auxiliary;
    beside.insert(beside.end(), family.kept.begin(), family.kept.end());
    for (const auto& one : { family.queue, family.wakeList, family.fence }) {
        if (one)
            beside.push_back(*one);
    }
    for (const NameTemplate& one : beside)
        text += ", `" + factOf(one, family) + '`';
    return text;
}

QByteArray tokenFactOf(const FamilyDeclaration& family)
{
    if (!family.evidence.isEmpty())
        return family.evidence;
    const QLatin1StringView place = placeName(family.holder);
    QByteArray text = QByteArray(place.data(), place.size());
    if (family.holder == HolderPlace::Field)
        text += " `" + family.holderField + '`';
    return text + ": `" + family.token.name + '`';
}

std::optional<QDateTime> timeOf(const QString& group, const QByteArray& text)
{
    if (group == QLatin1StringView("time")) {
        const QDateTime time = QDateTime::fromString(QString::fromLatin1(text), Qt::ISODateWithMs);
        return time.isValid() ? std::optional(time) : std::nullopt;
    }
    // PHP's microtime() has the fraction first: `0.12345600 1714557600`.
    const qsizetype blank = text.indexOf(' ');
    bool isNumber = false;
    double number = text.mid(blank + 1).toDouble(&isNumber);
    if (blank > 0)
        number += text.first(blank).toDouble();
    const double ms = group == QLatin1StringView("time_s") ? number * 1000 : number;
    // From 1971 to 9999: anything else is no time.
    return isNumber && ms > 3.15e10 && ms < 2.5e14 ? std::optional(QDateTime::fromMSecsSinceEpoch(qint64(ms)))
                                                   : std::nullopt;
}

/// Lua that skips the action if the deadline in the value already ends the lock soon enough.
QByteArray storedDeadlineGuard(LockAct act, qint64 unitMs)
{
    return "if shown == ARGV[1] then\n    local left = math.floor((tonumber(shown) or 0) * "
        + QByteArray::number(unitMs) + " - redis.call('TIME')[1] * 1000)\n    if left > 0"
        + (act == LockAct::Shorten ? " and left <= want" : "") + " then return {'unneeded', shown, left} end\nend\n";
}

/// Gives each holder the TTL that remains until the time in its value, and removes the holders whose time has passed.
void applyValueDeadlines(std::vector<LockHolder>& holders, const KeySample& sample, qint64 unitMs)
{
    for (LockHolder& holder : holders) {
        const KeyElement* field = findElement(sample, holder.token);
        const double end = (field ? field->value : sample.value).toDouble() * double(unitMs);
        if (isEpochMs(end))
            holder.ttlMs = std::max<qint64>(qint64(end) - sample.serverMs, 0);
    }
    std::erase_if(holders, [](const LockHolder& holder) { return holder.ttlMs == 0; });
}

bool isTimeGroup(const QString& group)
{
    return group == QLatin1StringView("time") || group == QLatin1StringView("time_s")
        || group == QLatin1StringView("time_ms");
}

/// PCRE tells itself how a match can begin: a token that begins otherwise needs no matching, which costs as much as all
/// other families together.
std::bitset<256> firstBytesOf(const QRegularExpression& expression)
{
    std::bitset<256> bytes;
    for (size_t byte = 0; byte < bytes.size(); ++byte) {
        const auto match
            = expression.match(QString(QChar(ushort(byte))), 0, QRegularExpression::PartialPreferFirstMatch);
        bytes.set(byte, !match.isValid() || match.hasMatch() || match.hasPartialMatch());
    }
    return bytes;
}

} // namespace

QList<OwnerHint> hintsOf(const OwnerPattern& pattern, const QByteArray& token)
{
    QList<OwnerHint> hints;
    if (token.size() > maximumTokenBytes)
        return hints;
    const QRegularExpressionMatch match = pattern.expression->match(QString::fromLatin1(token));
    if (!match.hasMatch())
        return hints;
    const QStringList groups = pattern.expression->namedCaptureGroups();
    for (qsizetype i = 0; i < groups.size(); ++i) {
        const QByteArray text = match.captured(int(i)).toLatin1();
        if (groups[i].isEmpty() || text.isEmpty())
            continue;
        const auto time = isTimeGroup(groups[i]) ? timeOf(groups[i], text) : std::nullopt;
        if (time)
            hints.append({ "created_at", rfc3339(*time), pattern.rule.constData() });
        else
            hints.append({ groups[i].toLatin1(), displayText(text, 80), pattern.rule.constData() });
    }
    return hints;
}

DeclaredFamily::DeclaredFamily(FamilyDeclaration declaration)
    : m_declared(std::move(declaration))
    , m_keysFact(keysFactOf(m_declared))
    , m_tokenFact(tokenFactOf(m_declared))
    , m_releaseScript(declaredReleaseScript(m_declared.type, m_declared.holder, m_declared.deletesKey,
          m_declared.countMarksHeld, !m_declared.prefixChannel.isEmpty()))
{
    const auto add = [this](std::vector<NamePattern>& names, const NameTemplate& what) {
        for (const NamePattern& key : m_declared.keys)
            names.push_back(what.patternFor(key));
    };
    for (const NameTemplate& one : m_declared.auxiliary)
        add(m_auxiliaryNames, one);
    for (const NameTemplate& one : m_declared.kept)
        add(m_auxiliaryNames, one);
    if (m_declared.fence)
        add(m_auxiliaryNames, *m_declared.fence);
    if (m_declared.wakeList)
        add(m_auxiliaryNames, *m_declared.wakeList);
    if (m_declared.queue)
        add(m_queueNames, *m_declared.queue);
}

bool DeclaredFamily::matchesName(QByteArrayView key) const
{
    return std::any_of(m_declared.keys.begin(), m_declared.keys.end(),
        [&](const NamePattern& pattern) { return pattern.matches(key); });
}

QLatin1StringView DeclaredFamily::name() const { return QLatin1StringView(m_declared.name); }

FamilyFacts DeclaredFamily::facts() const
{
    return { m_declared.about.constData(), m_keysFact.constData(), m_tokenFact.constData(),
        m_declared.renewal.constData(), m_declared.afterwards.constData(), m_declared.danger.constData(),
        m_declared.gentler };
}

bool DeclaredFamily::isToken(const QByteArray& token) const
{
    if (token.size() < m_declared.sizes.shortest || token.size() > m_declared.sizes.longest)
        return false;
    const auto& tests = m_declared.token.tests;
    if (!tests.isEmpty())
        return std::any_of(tests.begin(), tests.end(), [&token](const auto& test) { return test(token); });
    if (!m_declared.token.expression)
        return true;
    std::call_once(m_findsFirstBytes, [this] { m_firstBytes = firstBytesOf(*m_declared.token.expression); });
    const bool mayMatch = token.isEmpty() || m_firstBytes.test(quint8(token.front()));
    return mayMatch && m_declared.token.expression->match(QString::fromLatin1(token)).hasMatch();
}

bool DeclaredFamily::isIgnored(const QByteArray& field) const
{
    return !field.startsWith(m_declared.holderField) || m_declared.ignoredFields.contains(field);
}

const char* DeclaredFamily::objectionToElements(const KeySample& sample) const
{
    const std::vector<LockHolder> holders = holdersOf(sample);
    if (holders.empty())
        return declaredNoHolder;
    const bool good = std::all_of(
        holders.begin(), holders.end(), [this](const LockHolder& holder) { return isToken(holder.token); });
    return good ? nullptr : otherToken;
}

const char* DeclaredFamily::objection(const KeySample& sample) const
{
    return matchesName(sample.key) ? objectionToValue(sample) : nullptr;
}

const char* DeclaredFamily::objectionToValue(const KeySample& sample) const
{
    if (sample.type != m_declared.type)
        return otherType;
    if (m_declared.hasTtl && *m_declared.hasTtl != (sample.ttlMs >= 0))
        return *m_declared.hasTtl ? missingTtl : unwantedTtl;
    if (sample.type != KeyType::String)
        return objectionToElements(sample);
    if (sample.value.size() > maximumTokenBytes)
        return tooLong;
    return isToken(sample.value) ? nullptr : otherToken;
}

Recognition DeclaredFamily::recognise(const KeySample& sample) const
{
    if (sample.type != m_declared.type || !matchesName(sample.key) || objectionToValue(sample))
        return {};
    return { confidenceIn(sample), m_declared.rule.constData() };
}

float DeclaredFamily::confidenceIn(const KeySample& sample) const
{
    const auto fits = [&sample](const DeclaredConfidence& when) {
        return (!when.withoutTtl || sample.ttlMs < 0) && (!when.renewed || sample.renewed)
            && (when.beyondMs < 0 || std::max(sample.ttlMs, sample.longestTtlMs) > when.beyondMs)
            && (!when.withoutName || !hasLockLikeName(sample.key));
    };
    const auto& all = m_declared.confidences;
    const auto last = std::find_if(all.crbegin(), all.crend(), fits);
    return last == all.crend() ? 0 : last->confidence;
}

std::vector<LockHolder> DeclaredFamily::holdersOf(const KeySample& sample) const
{
    const LockMode mode = m_declared.mode;
    std::vector<LockHolder> holders;
    const auto countOf = [](const QByteArray& text) {
        const qint64 count = text.toLongLong();
        return count > 0 ? count : 1;
    };
    switch (m_declared.holder) {
    case HolderPlace::Value:
        holders.push_back({ sample.value, -1, 1, mode });
        break;
    case HolderPlace::Field: {
        LockHolder holder { {}, -1, 1, mode };
        bool found = false;
        bool isHeld = !m_declared.countMarksHeld;
        for (const KeyElement& field : sample.elements) {
            if (field.name == m_declared.holderField) {
                holder.token = field.value;
                found = true;
            } else if (!m_declared.countField.isEmpty() && field.name == m_declared.countField) {
                holder.count = m_declared.countMarksHeld ? 1 : countOf(field.value);
                isHeld = isHeld || field.value.toLongLong() > 0;
            }
        }
        if (found && isHeld)
            holders.push_back(std::move(holder));
        break;
    }
    case HolderPlace::Fields:
        for (const KeyElement& field : sample.elements) {
            if (!isIgnored(field.name))
                holders.push_back({ field.name, -1, m_declared.countInValue ? countOf(field.value) : 1, mode });
        }
        sortByToken(holders);
        break;
    case HolderPlace::Members:
        for (const KeyElement& member : sample.elements)
            holders.push_back({ member.name, -1, 1, mode });
        if (sample.type == KeyType::Set)
            sortByToken(holders);
        break;
    case HolderPlace::First:
        if (!sample.elements.empty())
            holders.push_back({ sample.elements.front().name, -1, 1, mode });
        break;
    case HolderPlace::Last:
        if (!sample.elements.empty() && sample.elements.size() == sample.size)
            holders.push_back({ sample.elements.back().name, -1, 1, mode });
        break;
    case HolderPlace::Elements:
        for (const KeyElement& element : sample.elements)
            holders.push_back({ element.name, -1, 1, mode });
        break;
    }
    return holders;
}

LockReading DeclaredFamily::read(const KeySample& sample) const
{
    LockReading reading { m_declared.mode, holdersOf(sample), true, std::nullopt };
    if (m_declared.scoreUnitMs > 0) {
        KeySample scaled;
        scaled.serverMs = sample.serverMs;
        for (const KeyElement& member : sample.elements)
            scaled.elements.push_back({ member.name, {}, member.score * double(m_declared.scoreUnitMs) });
        reading.holders = membersBeforeDeadline(scaled, m_declared.mode);
    }
    if (m_declared.valueUnitMs > 0)
        applyValueDeadlines(reading.holders, sample, m_declared.valueUnitMs);
    reading.held = !reading.holders.empty();
    return reading;
}

QList<OwnerHint> DeclaredFamily::ownerHints(const QByteArray& token) const
{
    QList<OwnerHint> hints;
    for (const OwnerPattern& owner : m_declared.owners)
        appendNewHints(hints, hintsOf(owner, token));
    // Who says how to read the token knows it best; without a word its shape has to do.
    return m_declared.owners.isEmpty() ? ownerHintsByShape(token) : hints;
}

bool DeclaredFamily::isAuxiliary(QByteArrayView key, KeyType type) const
{
    const auto matches = [&](const NamePattern& pattern) { return pattern.matches(key); };
    if (std::any_of(m_auxiliaryNames.begin(), m_auxiliaryNames.end(), matches))
        return true;
    const KeyType queueType = m_declared.queueIsSorted ? KeyType::SortedSet : KeyType::List;
    return type == queueType && std::any_of(m_queueNames.begin(), m_queueNames.end(), matches);
}

QByteArray DeclaredFamily::nameOf(const NameTemplate& what, const QByteArray& key) const
{
    QList<QByteArray> taken;
    for (const NamePattern& pattern : m_declared.keys) {
        if (pattern.matches(key, taken))
            return what.expand(key, pattern.placeholders(), taken);
    }
    // An operation may be asked for any key: without placeholders there is still <key>.
    return what.expand(key, {}, {});
}

QByteArray DeclaredFamily::nameOf(const std::optional<NameTemplate>& what, const QByteArray& key) const
{
    return what ? nameOf(*what, key) : QByteArray();
}

QList<AuxiliaryKey> DeclaredFamily::auxiliaryKeys(const QByteArray& key) const
{
    QList<AuxiliaryKey> keys;
    for (const NameTemplate& one : m_declared.auxiliary)
        keys.append({ nameOf(one, key), auxiliaryRole });
    for (const NameTemplate& one : m_declared.kept)
        keys.append({ nameOf(one, key), keptRole });
    if (m_declared.queue)
        keys.append({ nameOf(*m_declared.queue, key), declaredQueueRole });
    if (m_declared.wakeList)
        keys.append({ nameOf(*m_declared.wakeList, key), wakeRole });
    if (m_declared.fence)
        keys.append({ nameOf(*m_declared.fence, key), declaredFenceRole });
    return keys;
}

WaiterSource DeclaredFamily::waiters(const QByteArray& key) const
{
    using Kind = WaiterSource::Kind;
    if (m_declared.queue)
        return { m_declared.queueIsSorted ? Kind::SortedSet : Kind::List, nameOf(*m_declared.queue, key), "" };
    if (m_declared.channel)
        return { Kind::Channel, nameOf(*m_declared.channel, key), "" };
    return { Kind::None, {}, m_declared.waiters.isEmpty() ? undeclaredWaiters : m_declared.waiters.constData() };
}

bool DeclaredFamily::spansKeys(QByteArrayView /*token*/) const { return m_declared.spansKeys; }

QByteArray DeclaredFamily::fencingCounter(const QByteArray& key) const { return nameOf(m_declared.fence, key); }

EventMeaning DeclaredFamily::meaningOf(QByteArrayView event) const
{
    if (m_declared.type == KeyType::String)
        return LockFamily::meaningOf(event);
    if (m_declared.type != KeyType::List)
        return elementEventMeaning(event);
    if (event == QByteArrayView("lpush") || event == QByteArrayView("rpush") || event == QByteArrayView("lset"))
        return EventMeaning::Acquired;
    if (event == QByteArrayView("lpop") || event == QByteArrayView("rpop") || event == QByteArrayView("lrem")
        || event == QByteArrayView("ltrim"))
        return EventMeaning::Released;
    const EventMeaning meaning = elementEventMeaning(event);
    const bool isGeneric = event == QByteArrayView("expire") || event == QByteArrayView("persist")
        || event == QByteArrayView("del") || event == QByteArrayView("expired") || event == QByteArrayView("evicted");
    return isGeneric ? meaning : EventMeaning::Nothing;
}

QList<ScriptFingerprint> DeclaredFamily::fingerprints() const
{
    QList<ScriptFingerprint> result;
    for (const DeclaredScript& one : m_declared.scripts)
        result.append({ one.sha1.constData(), one.script.constData(), one.version.constData() });
    return result;
}

bool DeclaredFamily::touchesOnlyTheLock() const
{
    return m_declared.type == KeyType::String && !m_declared.channel && !m_declared.wakeList
        && m_declared.auxiliary.empty();
}

ReleaseRecipe DeclaredFamily::releaseRecipe() const
{
    const bool whole = m_declared.holder == HolderPlace::Value || m_declared.holder == HolderPlace::Field;
    ReleaseRecipe recipe { m_releaseScript, whole ? deletesLock : removesHolder };
    if (m_declared.holder == HolderPlace::Field && !m_declared.deletesKey)
        recipe.explanation = deletesField;
    if (m_declared.holder == HolderPlace::Fields && !m_declared.deletesKey)
        recipe.explanation = deletesField;
    if (touchesOnlyTheLock())
        recipe = LockFamily::releaseRecipe();
    if (!m_declared.release.isEmpty())
        recipe.explanation = m_declared.release.constData();
    return recipe;
}

ActRecipe DeclaredFamily::actRecipe(LockAct act) const
{
    const bool isPlain = keyType() == KeyType::String && m_declared.holder == HolderPlace::Value;
    if (isPlain && m_declared.valueUnitMs > 0 && (act == LockAct::TakeOver || act == LockAct::HandBack))
        return { {}, leaseActExplanation(act), expiryIsTheToken };
    if (isPlain && m_declared.valueUnitMs > 0 && (act == LockAct::Shorten || act == LockAct::AddTtl))
        return { stringActScript(act, {}, {}, storedDeadlineGuard(act, m_declared.valueUnitMs)),
            leaseActExplanation(act) };
    if (isPlain || (!needsTtl(act) && act != LockAct::HandBack))
        return LockFamily::actRecipe(act);
    return { {}, leaseActExplanation(act), onlyReleased };
}

QList<QByteArray> DeclaredFamily::releaseKeys(const QByteArray& key) const
{
    QList<QByteArray> keys { key };
    for (const NameTemplate& one : m_declared.auxiliary)
        keys.append(nameOf(one, key));
    if (m_declared.wakeList)
        keys.append(nameOf(*m_declared.wakeList, key));
    return keys;
}

QList<QByteArray> DeclaredFamily::releaseArguments(const QByteArray& key) const
{
    if (touchesOnlyTheLock())
        return {};
    const QByteArray message = m_declared.prefixChannel.isEmpty()
        ? m_declared.message
        : packedWakeUps(prefixWakeUps(key, m_declared.prefixChannel));
    QList<QByteArray> arguments { nameOf(m_declared.channel, key), message, nameOf(m_declared.wakeList, key),
        m_declared.wakeValue, QByteArray::number(m_declared.wakeTtlMs), m_declared.holderField };
    if (m_declared.holder != HolderPlace::Field)
        return arguments + m_declared.ignoredFields;
    if (!m_declared.countField.isEmpty())
        arguments.append(m_declared.countField);
    return arguments;
}

std::optional<ReleaseTransaction> DeclaredFamily::releaseTransaction(const QByteArray& key) const
{
    if (m_declared.type != KeyType::String)
        return std::nullopt;
    ReleaseTransaction transaction;
    for (const NameTemplate& one : m_declared.auxiliary)
        transaction.deletedKeys.append(nameOf(one, key));
    if (m_declared.wakeList)
        transaction.wakeUps
            = { { WakeUp::Kind::Push, nameOf(m_declared.wakeList, key), m_declared.wakeValue, m_declared.wakeTtlMs } };
    if (m_declared.channel) {
        for (const WakeUp::Kind publish : { WakeUp::Kind::Publish, WakeUp::Kind::ShardPublish })
            transaction.wakeUps.append({ publish, nameOf(m_declared.channel, key), m_declared.message });
    }
    return transaction;
}

bool DeclaredFamily::hasOwnerFields() const
{
    return m_declared.holder == HolderPlace::Fields && !m_declared.countInValue && m_declared.valueUnitMs == 0;
}

OwnerFieldsByToken DeclaredFamily::ownerFields(const KeySample& sample) const
{
    if (!hasOwnerFields())
        return {};

    KeySample holders = sample;
    std::erase_if(holders.elements, [this](const KeyElement& field) { return isIgnored(field.name); });
    return ownersInValues(holders);
}

OwnLockRule DeclaredFamily::ownLockRule(const QByteArray& key) const
{
    OwnLockRule rule = declaredOwnLockRule(m_declared, key, [this](const QByteArray& token) { return isToken(token); });
    if (m_declared.readerCount && !rule.obstacle && rule.literalBytes >= 0) {
        rule.format = OwnLockFormat { .arguments = { nameOf(m_declared.readerCount, key) },
            .isBusy = "(tonumber(redis.pcall('GET', args[1])) or 0) > 0" };
    }
    return rule;
}

int DeclaredFamily::ownLockFit(const QByteArray& key, const QByteArray& token) const
{
    return m_declared.isShipped || touchesOnlyTheLock() ? 0 : declaredOwnLockFit(m_declared, key, token);
}

HolderStorage DeclaredFamily::holderStorage(const QByteArray& token) const
{
    if (m_declared.holder == HolderPlace::First || m_declared.holder == HolderPlace::Last)
        return { { token }, HolderStorage::Sharing::Exclusive };
    if (m_declared.holder == HolderPlace::Fields && !m_declared.holderField.isEmpty())
        return { { token }, HolderStorage::Sharing::Independent };
    if (m_declared.holder != HolderPlace::Field)
        return LockFamily::holderStorage(token);
    if (m_declared.deletesKey)
        return {};
    HolderStorage storage { { m_declared.holderField }, HolderStorage::Sharing::Independent };
    if (!m_declared.countField.isEmpty())
        storage.names.append(m_declared.countField);
    return storage;
}

} // namespace lockscope
