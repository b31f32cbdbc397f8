// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/familysection.h"
#include "families/declared/familyfiletext.h"

#include "base/config/conftext.h"
#include "base/config/typedduration.h"
#include "base/files/textfile.h"
#include "base/text/bytetext.h"
#include "base/text/closestword.h"
#include "base/text/letters.h"
#include "families/model/bytetests.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

bool isAnyUuid(QByteArrayView token) { return isDashedUuid(token); }
bool isTimeUuid(QByteArrayView token) { return decodeTimeUuid(token).has_value(); }
bool isRandomHexUuid(QByteArrayView token) { return isUuidHex(token, '4'); }
bool isRandomUuid(QByteArrayView token) { return isUuidV4(token) || isRandomHexUuid(token); }
bool isHex32(QByteArrayView token) { return token.size() == 32 && isLowerHex(token); }
bool isHex40(QByteArrayView token) { return token.size() == 40 && isLowerHex(token); }
bool isHex64(QByteArrayView token) { return token.size() == 64 && isLowerHex(token); }
bool isJsonObject(QByteArrayView token) { return token.size() >= 2 && token.front() == '{' && token.back() == '}'; }

bool isPaddedBase64(QByteArrayView token)
{
    while (token.endsWith('='))
        token.chop(1);
    return isBase64(token) || isBase64Url(token);
}

struct TokenWord {
    const char* word;
    bool (*test)(QByteArrayView token);
    ValueSizes sizes {};
};
constexpr TokenWord tokenWords[] = {
    { "any", nullptr },
    { "uuid", isAnyUuid, { 36, 36 } },
    { "uuid1", isTimeUuid, { 32, 36 } },
    { "uuid4", isRandomUuid, { 32, 36 } },
    { "uuid4hex", isRandomHexUuid, { 32, 32 } },
    { "hex", isLowerHex },
    { "hex32", isHex32, { 32, 32 } },
    { "hex40", isHex40, { 40, 40 } },
    { "hex64", isHex64, { 64, 64 } },
    { "base64", isPaddedBase64 },
    { "digits", isDecimal },
    { "letters", isLetters },
    { "alphanumeric", isAlphanumeric },
    { "json", isJsonObject },
};

/// In prose a comment has a blank on both sides of its sign: `waits for ticket #42` has none.
QByteArrayView withoutProseComment(QByteArrayView written)
{
    const QByteArrayView prose = withoutComment(written);
    const QByteArrayView rest = written.sliced(prose.size()).trimmed();
    return rest.size() == 1 || rest.startsWith("# ") || rest.startsWith("; ") ? prose : written;
}

/// Also removes the marks of a raw string in Go, Python or C#, and those that a word processor inserts.
QByteArrayView withoutAnyQuotes(QByteArrayView value)
{
    static constexpr std::pair<QByteArrayView, QByteArrayView> marks[] = { { "`", "`" }, { "r\"", "\"" }, { "r'", "'" },
        { "@\"", "\"" }, { "\u201c", "\u201d" }, { "\u2018", "\u2019" } };
    for (const auto& [opening, closing] : marks) {
        if (value.startsWith(opening) && value.sliced(opening.size()).endsWith(closing))
            return value.sliced(opening.size()).chopped(closing.size());
    }
    return withoutQuotes(value);
}

/// The duration of `beyond-10s`; -1 if the text is none.
qint64 beyondMsOf(const QByteArray& text)
{
    constexpr Milliseconds longest = std::chrono::hours(1'000'000); // the file format has always allowed this much
    return typedDuration(QString::fromUtf8(text), {}, longest).value_or(Milliseconds(-1)).count();
}

/// Empty unless the name or pattern probably does not mean what it says.
QString doubtAboutName(const QByteArray& entry, QByteArrayView written, bool isRepeatable)
{
    const QByteArrayView name = withoutQuotes(written);
    const bool isQuoted = name.size() < written.size() && written.count(written.front()) == 2;
    const bool isMessage = entry == "message" || entry == "wake-value";
    QString typed = typedDoubt(name);
    if (typed.isEmpty() && !isQuoted && entry == "key")
        typed = foreignPatternDoubt(name, true);
    if (!typed.isEmpty() || isQuoted || isMessage || !(looksLikePatternList(name) || name.contains(", ")))
        return typed;

    const QString text = isRepeatable
        ? FamilyFileText::tr("this is one pattern, not a list. Write one '%1' line for each pattern, or enclose "
                             "the pattern in double quotes")
        : FamilyFileText::tr("'%1' takes one name, not a list");
    return text.arg(QString::fromLatin1(entry));
}

} // namespace

struct FamilySection::EntryFacts {
    const char* key;
    Kind kind;
    Reader reader;
    bool repeatable = false;
    enum class Form : quint8 {
        Name, ///< of a key or a channel, a word or a number
        Bytes, ///< quotes keep its blanks
        Expression, ///< a regular one
        Prose ///< for people, as it stands
    } form
        = Form::Name;
};

const std::vector<FamilySection::EntryFacts>& FamilySection::entryTable()
{
    using S = FamilySection;
    static const std::vector<EntryFacts> table {
        { "about", Kind::Family, &S::readAbout, false, EntryFacts::Form::Prose },
        { "renewal", Kind::Family, &S::readRenewal, false, EntryFacts::Form::Prose },
        { "afterwards", Kind::Family, &S::readAfterwards, false, EntryFacts::Form::Prose },
        { "danger", Kind::Family, &S::readDanger, false, EntryFacts::Form::Prose },
        { "gentler", Kind::Family, &S::readGentler },
        { "acquire-warning", Kind::Family, &S::readAcquireWarning, false, EntryFacts::Form::Prose },
        { "evidence", Kind::Family, &S::readEvidence, false, EntryFacts::Form::Prose },
        { "waiters", Kind::Family, &S::readWaiters, false, EntryFacts::Form::Prose },
        { "release", Kind::Family, &S::readRelease, false, EntryFacts::Form::Prose },
        { "key", Kind::Family, &S::readKey, true },
        { "type", Kind::Family, &S::readType },
        { "holder", Kind::Family, &S::readHolder },
        { "token", Kind::Family, &S::readToken },
        { "length", Kind::Family, &S::readLength },
        { "mode", Kind::Family, &S::readMode },
        { "count", Kind::Family, &S::readCount },
        { "held", Kind::Family, &S::readHeld },
        { "delete", Kind::Family, &S::readDelete },
        { "deadline", Kind::Family, &S::readDeadline },
        { "ignore", Kind::Family, &S::readIgnore, true },
        { "ttl", Kind::Family, &S::readTtl },
        { "confidence", Kind::Family, &S::readConfidence, true },
        { "script", Kind::Family, &S::readScript, true },
        { "several-keys", Kind::Family, &S::readSeveralKeys },
        { "queue", Kind::Family, &S::keepTemplate },
        { "sorted-queue", Kind::Family, &S::keepTemplate },
        { "channel", Kind::Family, &S::keepTemplate },
        { "message", Kind::Family, &S::readMessage, false, EntryFacts::Form::Bytes },
        { "prefix-channel", Kind::Family, &S::readPrefixChannel },
        { "wake-list", Kind::Family, &S::keepTemplate },
        { "wake-value", Kind::Family, &S::readWakeValue, false, EntryFacts::Form::Bytes },
        { "wake-ttl", Kind::Family, &S::readWakeTtl },
        { "auxiliary", Kind::Family, &S::keepTemplate, true },
        { "keep", Kind::Family, &S::keepTemplate, true },
        { "fence", Kind::Family, &S::keepTemplate },
        { "reader-count", Kind::Family, &S::keepTemplate },
        { "owner", Kind::Family, &S::readOwner, true, EntryFacts::Form::Expression },
        { "role", Kind::Family, &S::readRole },
        { "key", Kind::Group, &S::readKey, true },
        { "role", Kind::Group, &S::readRole },
        { "usual-hold", Kind::Group, &S::readUsualHold },
        { "about", Kind::Group, &S::readAbout, false, EntryFacts::Form::Prose },
        { "pattern", Kind::Owner, &S::readOwner, true, EntryFacts::Form::Expression },
        { "families", Kind::Owner, &S::readOwnerFamilies },
    };
    return table;
}

FamilySection::FamilySection(Kind kind, const QByteArray& name, int line, QString fileName)
    : m_kind(kind)
    , m_fileName(std::move(fileName))
    , m_sectionLine(line)
    , m_line(line)
{
    m_family.name = name;
    m_family.line = line;
    m_family.rule = ruleOf(QT_TRANSLATE_NOOP("lockscope::FamilyFile", "declared in %1, line %2"), line);
}

QByteArray FamilySection::ruleOf(const char* text, int line) const
{
    return FamilyFileText::tr(text).arg(m_fileName, QString::number(line)).toUtf8();
}

void FamilySection::addFault(int line, const QString& message) { m_faults.append({ line, message }); }

void FamilySection::addUnknown(QByteArrayView key)
{
    std::vector<QByteArrayView> words;
    for (const EntryFacts& facts : entryTable()) {
        if (facts.kind == m_kind)
            words.emplace_back(facts.key);
    }
    const auto closest = closestWord(words, key);
    const QString shown = displayText(key, 40);
    addFault(closest != words.end()
            ? FamilyFileText::tr("unknown key '%1' (did you mean '%2'?)").arg(shown, QString::fromLatin1(*closest))
            : FamilyFileText::tr("unknown key '%1'").arg(shown));
}

/// Whether people can see all of it; else that is a fault.
bool FamilySection::isSeen(QByteArrayView text)
{
    const QString unseen = unseenIn(text);
    if (!unseen.isEmpty())
        addFault(FamilyFileText::tr(isUtf8(text) ? QT_TRANSLATE_NOOP("lockscope::FamilyFile",
                                        "the line contains an invisible character: %1. Remove the character. If it is "
                                        "part of the name, write its bytes as \\xHH instead")
                                                 : QT_TRANSLATE_NOOP("lockscope::FamilyFile",
                                                     "the line contains %1: save the file as UTF-8, or write the byte "
                                                     "as \\xHH if it is part of the name"))
                     .arg(unseen));
    return unseen.isEmpty();
}

void FamilySection::readEntry(int line, QByteArrayView key, QByteArrayView value)
{
    m_line = line;
    if (!isSeen(key))
        return;
    m_entry = key.toByteArray();
    const auto& table = entryTable();
    const auto found = std::find_if(table.begin(), table.end(),
        [&](const EntryFacts& facts) { return facts.kind == m_kind && key == QByteArrayView(facts.key); });
    if (found == table.end())
        return addUnknown(key);
    if (const int before = m_lines.value(m_entry); before > 0 && !found->repeatable)
        return addFault(
            FamilyFileText::tr("'%1' is already set on line %2").arg(QString::fromLatin1(m_entry)).arg(before));
    m_lines.insert(m_entry, line);
    if (found->form == EntryFacts::Form::Prose) {
        value = withoutQuotes(withoutProseComment(value));
    } else {
        value = withoutComment(value, found->form == EntryFacts::Form::Expression);
        if (!isSeen(value))
            return;
    }
    const bool checksName = m_isChecked && (found->form == EntryFacts::Form::Name || m_entry == "holder");
    if (const QString doubt = checksName ? doubtAboutName(m_entry, value, found->repeatable) : QString();
        !doubt.isEmpty())
        m_doubts.append({ m_line, doubt });
    if (found->form == EntryFacts::Form::Name)
        value = withoutQuotes(value);
    if (value.isEmpty())
        return addFault(FamilyFileText::tr("'%1' has no value").arg(QString::fromLatin1(m_entry)));
    (this->*found->reader)(value);
}

int FamilySection::wordIndex(QByteArrayView value, std::initializer_list<const char*> words)
{
    QStringList all;
    for (const char* word : words) {
        if (value.compare(word, Qt::CaseInsensitive) == 0)
            return int(all.size());
        all += QString::fromLatin1(word);
    }
    addFault(FamilyFileText::tr("'%1' must be one of: %2")
                 .arg(QString::fromLatin1(m_entry), all.join(QStringLiteral(", "))));
    return -1;
}

QByteArray FamilySection::bytesOf(QByteArrayView value)
{
    if (value.size() >= 2 && value.startsWith('"') && value.endsWith('"'))
        value = value.sliced(1, value.size() - 2);
    QString fault;
    const std::optional<QByteArray> bytes = unescapedBytes(value, fault);
    if (!bytes)
        addFault(fault);
    return bytes.value_or(QByteArray());
}

QByteArray FamilySection::proseOf(QByteArrayView value)
{
    if (isUtf8(value) && value.size() <= 500)
        return QString::fromUtf8(value).trimmed().toUtf8(); // other blanks than ASCII has, too
    addFault(FamilyFileText::tr("the value must be valid UTF-8 and no longer than 500 bytes"));
    return {};
}

// A pattern of the operator's must not be able to hold up the watch: PCRE gives up after so many steps.
std::shared_ptr<const QRegularExpression> FamilySection::expressionOf(QByteArrayView value, bool wholeToken)
{
    const QString pattern = QString::fromUtf8(value);
    const QRegularExpression plain(pattern);
    if (m_isChecked && !plain.isValid()) {
        addFault(FamilyFileText::tr("invalid regular expression: %1, at character %2")
                     .arg(plain.errorString())
                     .arg(plain.patternErrorOffset() + 1));
        return {};
    }
    const QString body = wholeToken ? QStringLiteral("\\A(?:") + pattern + QStringLiteral(")\\z") : pattern;
    const QString bounded = QStringLiteral("(*LIMIT_MATCH=20000)") + body;
    // Tokens are bytes: a line end is one like any other.
    auto expression = std::make_shared<QRegularExpression>(bounded, QRegularExpression::DotMatchesEverythingOption);
    if (m_isChecked && !expression->isValid()) {
        addFault(FamilyFileText::tr("invalid regular expression: %1, at character %2")
                     .arg(expression->errorString())
                     .arg(1));
        return {};
    }
    return expression;
}

void FamilySection::readKey(QByteArrayView value)
{
    QString fault;
    std::optional<NamePattern> pattern = NamePattern::parse(value, fault);
    if (!pattern)
        return addFault(fault);
    if (pattern->literalBytes() == 0 && !value.contains('[') && m_anyKeyLine == 0)
        m_anyKeyLine = m_line;
    m_family.keys.push_back(std::move(*pattern));
    m_family.keyTexts.append(value.toByteArray());
}

void FamilySection::readRole(QByteArrayView value)
{
    const QByteArray word = value.toByteArray().replace('-', '_');
    if (const int index = wordIndex(word, { "mutex", "leader", "schedule", "queued_job", "throttle", "none" });
        index >= 0)
        m_family.role = LockRole(index);
}

void FamilySection::readUsualHold(QByteArrayView value)
{
    // A number without a unit is too easily misread.
    m_usualHold = typedDuration(QString::fromUtf8(value), {}).value_or(Milliseconds(0));
    if (m_usualHold.count() <= 0)
        addFault(FamilyFileText::tr("'usual-hold' must be a duration with a unit, such as 500ms, 90s, 15m, 2h or 7d"));
}

void FamilySection::readType(QByteArrayView value)
{
    constexpr KeyType types[] = { KeyType::String, KeyType::Hash, KeyType::Set, KeyType::SortedSet, KeyType::List };
    if (const int index = wordIndex(value, { "string", "hash", "set", "zset", "list" }); index >= 0)
        m_family.type = types[index];
}

void FamilySection::readHolder(QByteArrayView value)
{
    if (value.startsWith("field ") && !value.sliced(6).trimmed().isEmpty()) {
        m_family.holder = HolderPlace::Field;
        m_family.holderField = bytesOf(value.sliced(6).trimmed());
        return;
    }
    if (value.startsWith("fields ")) {
        m_family.holder = HolderPlace::Fields;
        m_family.holderField = bytesOf(value.sliced(7).trimmed());
        return;
    }
    constexpr HolderPlace places[] = { HolderPlace::Value, HolderPlace::Field, HolderPlace::Fields,
        HolderPlace::Members, HolderPlace::First, HolderPlace::Last, HolderPlace::Elements };
    const int index = wordIndex(value, { "value", "field NAME", "fields", "members", "first", "last", "elements" });
    if (index >= 0)
        m_family.holder = places[index];
}

void FamilySection::readToken(QByteArrayView value)
{
    m_family.token.name = value.toByteArray();
    if (value.size() > 2 && value.startsWith('/') && value.endsWith('/')) {
        m_family.token.expression = expressionOf(value.sliced(1, value.size() - 2), true);
        return;
    }
    ValueSizes sizes { maximumTokenBytes, 0 };
    for (const QByteArray& word : value.toByteArray().split(',')) {
        const auto* known = std::find_if(std::begin(tokenWords), std::end(tokenWords),
            [&word](const TokenWord& one) { return word.trimmed() == one.word; });
        if (known == std::end(tokenWords)) {
            QStringList all;
            for (const TokenWord& one : tokenWords)
                all += QString::fromLatin1(one.word);
            return addFault(FamilyFileText::tr("'token' must be a regular expression between slashes, or one of: %1")
                                .arg(all.join(QStringLiteral(", "))));
        }
        if (known->test)
            m_family.token.tests.append(known->test);
        sizes = { std::min(sizes.shortest, known->sizes.shortest), std::max(sizes.longest, known->sizes.longest) };
    }
    if (!m_lines.contains("length"))
        m_family.sizes = sizes;
}

void FamilySection::readLength(QByteArrayView value)
{
    const QList<QByteArray> ends = value.toByteArray().split('-');
    bool isFirst = false;
    bool isLast = false;
    m_family.sizes = { ends.first().trimmed().toUShort(&isFirst), ends.last().trimmed().toUShort(&isLast) };
    if (!isFirst || !isLast || ends.size() > 2 || m_family.sizes.shortest > m_family.sizes.longest
        || m_family.sizes.longest > maximumTokenBytes)
        addFault(FamilyFileText::tr("'length' must be a byte count from 0 to 1024, or a range such as 16-32"));
}

void FamilySection::readMode(QByteArrayView value)
{
    if (const int index = wordIndex(value, { "exclusive", "read", "write", "semaphore" }); index >= 0)
        m_family.mode = LockMode(index);
}

void FamilySection::readCount(QByteArrayView value)
{
    if (value == QByteArrayView("value"))
        m_family.countInValue = true;
    else if (value.startsWith("field ") && !value.sliced(6).trimmed().isEmpty())
        m_family.countField = bytesOf(value.sliced(6).trimmed());
    else
        addFault(FamilyFileText::tr("'%1' must be one of: %2")
                     .arg(QStringLiteral("count"), QStringLiteral("value, field NAME")));
}

void FamilySection::readHeld(QByteArrayView value)
{
    if (!value.startsWith("field "))
        return addFault(
            FamilyFileText::tr("'%1' must be one of: %2").arg(QStringLiteral("held"), QStringLiteral("field NAME")));
    m_family.countField = bytesOf(value.sliced(6).trimmed());
    m_family.countMarksHeld = true;
}

void FamilySection::readDelete(QByteArrayView value)
{
    m_family.deletesKey = wordIndex(value, { "holder", "key" }) == 1;
}

void FamilySection::readDeadline(QByteArrayView value)
{
    const int index = wordIndex(value, { "score-ms", "score-s", "value-ms", "value-s" });
    if (index < 0)
        return;
    (index < 2 ? m_family.scoreUnitMs : m_family.valueUnitMs) = index % 2 == 0 ? 1 : 1000;
}

void FamilySection::readIgnore(QByteArrayView value)
{
    for (const QByteArray& field : value.toByteArray().split(','))
        m_family.ignoredFields.append(bytesOf(QByteArrayView(field).trimmed()));
}

void FamilySection::readTtl(QByteArrayView value)
{
    const int index = wordIndex(value, { "optional", "required", "none" });
    if (index > 0)
        m_family.hasTtl = index == 1;
}

void FamilySection::readConfidence(QByteArrayView value)
{
    QList<QByteArray> words = value.toByteArray().simplified().split(' ');
    bool isNumber = false;
    DeclaredConfidence when { words.takeFirst().toFloat(&isNumber) };
    if (!isNumber || !(when.confidence >= 0) || when.confidence > 1)
        return addConfidenceFault(m_line);
    for (const QByteArray& word : std::as_const(words)) {
        const QByteArray beyond = "beyond-";
        if (word == "no-ttl") {
            when.withoutTtl = true;
        } else if (word == "no-name") {
            when.withoutName = true;
        } else if (word == "renewed") {
            when.renewed = true;
        } else if (word.startsWith(beyond) && beyondMsOf(word.mid(beyond.size())) >= 0) {
            when.beyondMs = beyondMsOf(word.mid(beyond.size()));
        } else {
            return addFault(FamilyFileText::tr("'%1' must be one of: %2")
                                .arg(displayText(word, 40), QStringLiteral("no-ttl, no-name, renewed, beyond-10s")));
        }
    }
    if (m_confidenceLine == 0)
        m_family.confidences.clear();
    m_confidenceLine = m_line;
    m_family.confidences.append(when);
}

void FamilySection::addConfidenceFault(int line)
{
    addFault(line, FamilyFileText::tr("'confidence' must be a number from 0.5 to 1"));
}

void FamilySection::readScript(QByteArrayView value)
{
    const qsizetype blank = value.indexOf(' ');
    const qsizetype comma = value.indexOf(',');
    const QByteArrayView sha1 = value.first(std::max<qsizetype>(blank, 0));
    if (!isHex40(sha1) || comma < blank)
        return addFault(FamilyFileText::tr("'script' must have the form: SHA1 DESCRIPTION, VERSION"));
    m_family.scripts.append({ sha1.toByteArray(), value.sliced(blank, comma - blank).trimmed().toByteArray(),
        value.sliced(comma + 1).trimmed().toByteArray() });
}

void FamilySection::readSeveralKeys(QByteArrayView value)
{
    m_family.spansKeys = wordIndex(value, { "no", "yes" }) == 1;
}

void FamilySection::readGentler(QByteArrayView value)
{
    constexpr LockAct acts[] = { LockAct::Shorten, LockAct::TakeOver, LockAct::KillConnection };
    if (const int index = wordIndex(value, { "shorten", "take-over", "kill-connection" }); index >= 0)
        m_family.gentler = acts[index];
}

void FamilySection::readWakeTtl(QByteArrayView value)
{
    bool isNumber = false;
    const qint64 ms = value.toByteArray().toLongLong(&isNumber);
    if (!isNumber || ms < 1 || ms > 86'400'000)
        return addFault(FamilyFileText::tr("'wake-ttl' must be between 1 and 86400000 milliseconds"));
    m_family.wakeTtlMs = ms;
}

void FamilySection::readOwner(QByteArrayView value)
{
    // A token can be JSON, so quotation marks may belong to the expression, but never outside of an anchor.
    if (const QByteArrayView inner = withoutAnyQuotes(value); inner.size() != value.size()) {
        if (inner.startsWith('^') || (inner.endsWith('$') && !inner.endsWith("\\$")))
            value = inner;
        else if (!inner.contains(value.back()))
            m_doubts.append({ m_line,
                FamilyFileText::tr("the quotation marks are part of the regular expression. Remove them, or write "
                                   "/%1/ if the token contains them")
                    .arg(displayText(value, 40)) });
    }
    if (value.size() > 2 && value.startsWith('/') && value.endsWith('/'))
        value = value.sliced(1, value.size() - 2);
    const auto expression = expressionOf(value, false);
    if (!expression)
        return;
    if (m_isChecked && std::ranges::all_of(expression->namedCaptureGroups(), &QString::isEmpty))
        return addFault(FamilyFileText::tr(
            "the regular expression has no named group; for example: ^(?<host>[^:]+):(?<pid>\\d+)$"));
    m_owners.append({ expression, {},
        ruleOf(QT_TRANSLATE_NOOP("lockscope::FamilyFile", "owner pattern in %1, line %2"), m_line), m_line });
}

void FamilySection::readOwnerFamilies(QByteArrayView value)
{
    QList<QByteArray> names;
    for (const QByteArray& name : value.toByteArray().split(',')) {
        if (!name.trimmed().isEmpty())
            names.append(name.trimmed());
    }
    m_ownerFamilies = names;
}

QList<QByteArray> FamilySection::commonPlaceholders() const
{
    if (m_family.keys.empty())
        return {};
    QList<QByteArray> common = m_family.keys.front().placeholders();
    for (const NamePattern& pattern : m_family.keys)
        common.removeIf([&](const QByteArray& name) { return !pattern.placeholders().contains(name); });
    return common;
}

std::optional<NameTemplate> FamilySection::templateOf(int line, QByteArrayView value)
{
    QString fault;
    std::optional<NameTemplate> result = NameTemplate::parse(value, commonPlaceholders(), fault);
    if (result && result->isKeyItself()) {
        result.reset();
        fault = FamilyFileText::tr("this name must refer to a key other than the lock's own key");
    }
    if (!result)
        addFault(line, fault);
    return result;
}

void FamilySection::finish()
{
    if (m_kind == Kind::Owner)
        finishOwner();
    else if (m_kind == Kind::Group)
        finishGroup();
    else
        finishFamily();
}

void FamilySection::finishGroup()
{
    if (!m_lines.contains("key"))
        addFault(m_sectionLine, FamilyFileText::tr("this group has no 'key'"));
    if (m_anyKeyLine > 0 && m_family.role)
        m_doubts.append({ m_anyKeyLine, FamilyFileText::tr("this pattern gives the role to every key on the server") });
    if (m_family.role == LockRole::None && m_usualHold.count() > 0)
        addFault(m_lines.value("usual-hold"), FamilyFileText::tr("'usual-hold' cannot be used with role = none"));
}

GroupDeclaration FamilySection::takeGroup()
{
    GroupDeclaration group { m_family.name, m_sectionLine, m_family.about, std::move(m_family.keys), m_family.keyTexts,
        {}, m_family.role, m_usualHold };
    for (const NamePattern& pattern : group.keys)
        group.globs += pattern.placeholders().isEmpty() ? pattern.glob() : pattern.glob().replace("?*", "*");
    return group;
}

void FamilySection::finishOwner()
{
    if (!m_lines.contains("pattern"))
        addFault(m_sectionLine, FamilyFileText::tr("this section has no 'pattern'"));
    for (OwnerPattern& owner : m_owners)
        owner.families = m_ownerFamilies;
}

void FamilySection::finishFamily()
{
    if (!m_lines.contains("key"))
        addFault(m_sectionLine, FamilyFileText::tr("this family has no 'key'"));
    finishHolder();
    finishHashFields();
    if (m_faults.isEmpty() || !m_family.keys.empty())
        finishTemplates();
    m_family.owners = std::exchange(m_owners, {});
    const bool shaped = !m_family.token.tests.isEmpty() || m_family.token.expression;
    if (m_anyKeyLine > 0 && !shaped)
        addFault(
            m_anyKeyLine, FamilyFileText::tr("this pattern matches every key; include at least one literal character"));
    if (!m_lines.contains("confidence"))
        m_family.confidences = { { shaped ? 0.99F : 0.9F } };
    // A guess is only worth something where the library has been seen.
    const bool isGuess = std::all_of(m_family.confidences.cbegin(), m_family.confidences.cend(),
        [](const DeclaredConfidence& when) { return when.confidence < 0.5F; });
    if (isGuess && m_family.scripts.isEmpty() && m_confidenceLine > 0)
        addConfidenceFault(m_confidenceLine);
    if (!m_family.evidence.isEmpty())
        m_family.rule = m_family.evidence;
}

void FamilySection::onlyFor(const char* entry, bool fits, const char* needs)
{
    const int line = m_lines.value(entry);
    const bool isFaulty = std::ranges::contains(m_faults, line, &FamilyFileFault::line);
    if (line > 0 && !fits && !isFaulty)
        addFault(line,
            FamilyFileText::tr("'%1' can be used only with %2")
                .arg(QString::fromLatin1(entry), QString::fromLatin1(needs)));
}

void FamilySection::finishHashFields()
{
    onlyFor("held", m_family.holder == HolderPlace::Field && !m_lines.contains("count"),
        "type = hash, holder = field NAME, without count");
    const bool hasPrefix = m_family.holder == HolderPlace::Fields && !m_family.holderField.isEmpty();
    onlyFor("delete", m_family.type == KeyType::Hash && !(hasPrefix && m_family.deletesKey),
        "type = hash (delete = key: without a prefix of fields)");
    // Ignored fields describe the lock, as Redisson's `mode` does, unless the declaration says otherwise.
    if (!m_lines.contains("delete"))
        m_family.deletesKey = m_family.holder == HolderPlace::Fields && !hasPrefix;
}

/// What stands where, and whether the type has such a place.
void FamilySection::finishHolder()
{
    const bool given = m_lines.contains("holder");
    switch (m_family.type) {
    case KeyType::String:
        onlyFor("holder", m_family.holder == HolderPlace::Value, "holder = value (type = string)");
        break;
    case KeyType::Hash:
        if (!given)
            m_family.holder = HolderPlace::Fields;
        onlyFor("holder", m_family.holder == HolderPlace::Field || m_family.holder == HolderPlace::Fields,
            "holder = field NAME, fields (type = hash)");
        break;
    case KeyType::Set:
    case KeyType::SortedSet:
        if (!given)
            m_family.holder = HolderPlace::Members;
        onlyFor("holder", m_family.holder == HolderPlace::Members, "holder = members (type = set, zset)");
        break;
    case KeyType::List:
        if (!given)
            m_family.holder = HolderPlace::First;
        onlyFor("holder",
            m_family.holder == HolderPlace::First || m_family.holder == HolderPlace::Last
                || m_family.holder == HolderPlace::Elements,
            "holder = first, last, elements (type = list)");
        break;
    case KeyType::Other:
        break;
    }
    if (m_family.valueUnitMs > 0)
        onlyFor("deadline", m_family.type == KeyType::String || m_family.holder == HolderPlace::Fields,
            "type = string or holder = fields (value-ms, value-s)");
    else
        onlyFor("deadline", m_family.type == KeyType::SortedSet, "type = zset");
    onlyFor("ignore", m_family.holder == HolderPlace::Fields, "type = hash, holder = fields");
    onlyFor("count",
        m_family.countInValue ? m_family.holder == HolderPlace::Fields : m_family.holder == HolderPlace::Field,
        "type = hash: count = value (holder = fields), count = field NAME (holder = field NAME)");
    onlyFor("reader-count", m_family.type == KeyType::String, "type = string");
    onlyFor("message", m_lines.contains("channel"), "channel");
    onlyFor("prefix-channel", m_family.type != KeyType::String && !m_lines.contains("channel"),
        "type = hash, set, zset or list, without channel");
    onlyFor("wake-value", m_lines.contains("wake-list"), "wake-list");
    onlyFor("wake-ttl", m_lines.contains("wake-list"), "wake-list");
    onlyFor("sorted-queue", !m_lines.contains("queue"), "no queue");
    onlyFor("gentler", m_lines.contains("danger"), "danger");
    const bool hasOthers
        = m_lines.contains("auxiliary") || m_lines.contains("channel") || m_lines.contains("wake-list");
    onlyFor("several-keys", m_family.type == KeyType::String && !hasOthers,
        "type = string, without auxiliary, channel and wake-list");
}

void FamilySection::finishTemplates()
{
    for (const Template& kept : std::as_const(m_templates)) {
        std::optional<NameTemplate> name = templateOf(kept.line, kept.text);
        if (!name)
            continue;
        if (kept.entry == "queue" || kept.entry == "sorted-queue") {
            m_family.queue = std::move(name);
            m_family.queueIsSorted = kept.entry == "sorted-queue";
        } else if (kept.entry == "channel") {
            m_family.channel = std::move(name);
        } else if (kept.entry == "wake-list") {
            m_family.wakeList = std::move(name);
        } else if (kept.entry == "fence") {
            m_family.fence = std::move(name);
        } else if (kept.entry == "reader-count") {
            m_family.readerCount = std::move(name);
        } else if (kept.entry == "keep") {
            m_family.kept.push_back(std::move(*name));
        } else {
            m_family.auxiliary.push_back(std::move(*name));
        }
    }
}

} // namespace lockscope
