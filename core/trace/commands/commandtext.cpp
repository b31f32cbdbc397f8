// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/commandtext.h"

#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "trace/effects/commandeffects.h"

#include <algorithm>

namespace lockscope {

namespace {

// displayText() escapes control characters, so no argument can produce these.
constexpr char ownKeyMark = '\1';
constexpr char shownTokenMark = '\2';

constexpr size_t mostShownWords = 12;
/// Job queues pass a dozen keys, which would hide the token and the TTL after them.
constexpr size_t mostShownScriptKeys = 3;
constexpr size_t mostShownStepWords = 6;
constexpr size_t mostShownSteps = 6;
constexpr int longestShownKey = 200;
constexpr int longestShownOtherKey = 80;
constexpr size_t longestShownCommandName = 32;
constexpr size_t shownSha1Digits = 8;
/// A shorter token, such as `1`, is part of many keys by chance.
constexpr size_t shortestEmbeddedToken = 8;

void mixSignature(quint32& hash, std::string_view word) { hash = hash * 31 + quint32(traceHash(word)); }

/// Quotes a key that could be taken for several words, a fingerprint or a size.
QString shownKeyText(QByteArrayView key, int mostCharacters)
{
    QString text = displayText(key, mostCharacters);
    const bool isAmbiguous = text.isEmpty() || text.contains(u' ') || text.contains(u'"') || text.startsWith(u'#')
        || text.startsWith(u'<');
    return isAmbiguous ? QString(u'"' + text.replace(u'"', QStringLiteral("\\\"")) + u'"') : text;
}

bool isPlainCommandWord(std::string_view word)
{
    const auto isPlain = [](char c) { return isLetter(c) || isDigit(c) || c == '_' || c == '.' || c == '-'; };
    return !word.empty() && word.size() <= longestShownCommandName && std::ranges::all_of(word, isPlain);
}

void appendCommandWord(std::string& text, std::string_view word)
{
    if (isPlainCommandWord(word))
        text += word;
    else
        text += traceView(shownKeyText(traceBytes(word), int(longestShownCommandName)).toUtf8());
}

bool hasCommandWord(std::span<const std::string_view> words, std::string_view word)
{
    return std::ranges::find(words, word) != words.end();
}

} // namespace

void appendCommandName(std::string& text, std::string_view name)
{
    const size_t begin = text.size();
    appendCommandWord(text, name);
    for (size_t i = begin; i < text.size(); ++i)
        text[i] = isSmall(text[i]) ? char(text[i] - 'a' + 'A') : text[i];
}

QString shownCommandText(const QByteArray& text, const QByteArray& key)
{
    return QString::fromUtf8(text).replace(QLatin1Char(ownKeyMark), shownKeyText(key, longestShownKey));
}

void CommandText::read(std::string_view key, std::span<const MonitorLine> lines, const CommandVerdict& verdict)
{
    m_key = key;
    m_lines = lines;
    m_verdict = verdict;
    m_signature = {};
    m_text.clear();
    m_leaseCommand.clear();
    m_markedTokens.clear();
    findTokensAndDurations();

    addLine(lines.front(), mostShownWords);
    size_t steps = 0;
    for (const MonitorLine& step : lines.subspan(1)) {
        if (!hasCommandWord(step.words.first(possibleKeyWords(step)), key))
            continue;
        if (++steps > mostShownSteps) {
            m_text += "; ...";
            break;
        }
        m_text += steps == 1 ? " => " : "; ";
        addLine(step, mostShownStepWords);
    }

    mixSignature(m_signature.whole, m_text);
    m_signature.whole += m_signature.tokens;
}

/// The arguments of a script have no syntax, but its steps show what it used them for.
void CommandText::findTokensAndDurations()
{
    for (std::vector<std::string_view>* words : { &m_tokens, &m_stepDurations, &m_stepKeys })
        words->clear();

    const bool hasTokens = m_verdict.tokenIds != decltype(m_verdict.tokenIds)();
    for (const MonitorLine& line : m_lines.first(hasTokens ? m_lines.size() : 0)) {
        for (const std::string_view word : line.words) {
            if (word != m_key && word.size() <= MonitorParser::longestArgument && !isToken(word)
                && std::ranges::count(m_verdict.tokenIds, traceTokenId(traceBytes(word))) > 0)
                m_tokens.push_back(word);
        }
    }

    for (const MonitorLine& step : m_lines.subspan(1)) {
        readWordRoles(step, m_roles);
        for (size_t i = 0; i < m_roles.size(); ++i) {
            if (m_roles[i] == WordRole::Duration)
                m_stepDurations.push_back(step.words[i]);
            else if (m_roles[i] == WordRole::Key || i == 0) // a channel counts as a key
                m_stepKeys.push_back(step.words[i]);
        }
    }
}

bool CommandText::isToken(std::string_view word) const { return hasCommandWord(m_tokens, word); }

bool CommandText::isScriptDuration(std::string_view word) const
{
    if (hasCommandWord(m_stepDurations, word))
        return true;

    // A refused script does not use its TTL, which is usually that of the holder.
    const qint64 leaseMs = m_verdict.knownLeaseUs / traceMillisecond;
    const qint64 number = std::ranges::all_of(word, isDigit) ? monitorInteger(word) : 0;
    return number > 0 && (number == leaseMs || (leaseMs % 1000 == 0 && number == leaseMs / 1000));
}

/// Some scripts receive their token or other values in KEYS, so only a step can prove that such a word is a key.
bool CommandText::isValueAmongKeys(std::string_view word) const
{
    return isToken(word) || !hasCommandWord(m_stepKeys, word);
}

void CommandText::addLine(const MonitorLine& line, size_t mostWords)
{
    readWordRoles(line, m_roles);
    appendCommandWord(m_text, line.name);
    mixSignature(m_signature.shape, line.name);

    const size_t keysEnd = line.verb == MonitorVerb::Script ? possibleKeyWords(line) : 0;
    size_t next = 0;
    for (size_t shown = 0; next < line.words.size() && shown < mostWords; ++shown) {
        m_text += ' ';
        if (next == 2 + mostShownScriptKeys && next < keysEnd) {
            m_text += "...";
            next = keysEnd;
        } else {
            addWord(line, next++);
        }
    }
    if (next < line.words.size() || line.isCut)
        m_text += " ...";

    if (m_verdict.grantedUs > 0 && std::ranges::count(m_roles, WordRole::Duration) > 0)
        noteLeaseCommand(line);
}

void CommandText::noteLeaseCommand(const MonitorLine& line)
{
    m_leaseCommand.clear();
    appendCommandName(m_leaseCommand, line.name);
    for (size_t i = 0; i < std::min(m_roles.size(), mostShownWords); ++i) {
        if (m_roles[i] == WordRole::Option) {
            m_leaseCommand += ' ';
            appendCommandName(m_leaseCommand, line.words[i]);
        }
    }
}

void CommandText::addWord(const MonitorLine& line, size_t index)
{
    const std::string_view word = line.words[index];
    const WordRole role = m_roles[index];
    const bool isCall = line.verb == MonitorVerb::Script;

    if (word == m_key && (role == WordRole::Key || role == WordRole::KeyOrValue || isCall)) {
        m_text += ownKeyMark;
    } else if (role == WordRole::Key && !(isCall && isValueAmongKeys(word))) {
        addName(word);
    } else if (role == WordRole::Option || role == WordRole::ScriptName) {
        const bool isSha1 = role == WordRole::ScriptName && !isMonitorWord(line.name.substr(0, 5), "fcall");
        appendCommandWord(m_text, isSha1 ? word.substr(0, shownSha1Digits) : word);
        mixSignature(m_signature.shape, word);
    } else if (role == WordRole::Number || role == WordRole::Duration
        || (isCall && index > 1 && !isToken(word) && isScriptDuration(word))) {
        appendCommandWord(m_text, word);
        mixSignature(m_signature.durations, word);
    } else {
        addValue(line, index);
    }
}

void CommandText::addValue(const MonitorLine& line, size_t index)
{
    const std::string_view word = line.words[index];
    if (isToken(word)) {
        m_text += shownTokenMark;
        m_markedTokens.push_back(word);
        mixSignature(m_signature.tokens, word);
    } else {
        m_text += '<';
        m_text += std::to_string(line.sizes[index]);
        m_text += line.sizes[index] == 1 ? " byte>" : " bytes>";
    }
}

/// Some libraries name a key after the token of its holder.
void CommandText::addName(std::string_view name)
{
    QByteArray shown = traceBytes(name).toByteArray();
    const auto hideToken = [&](std::string_view word) {
        const bool isEmbedded = word.size() >= shortestEmbeddedToken && name.find(word) != std::string_view::npos;
        if (isEmbedded && word != m_key && (isToken(word) || looksLikeLockToken(word)))
            shown.replace(traceBytes(word), traceBytes('#' + std::string(fingerprintOf(word))));
    };
    std::ranges::for_each(m_tokens, hideToken);
    // A script may receive a token that it does not use for this key.
    if (const MonitorLine& call = m_lines.front(); call.verb == MonitorVerb::Script)
        std::ranges::for_each(call.words.subspan(possibleKeyWords(call)), hideToken);
    m_text += traceView(shownKeyText(shown, longestShownOtherKey).toUtf8());
}

std::string_view CommandText::fingerprintOf(std::string_view token)
{
    const quint64 id = traceTokenId(traceBytes(token));
    Fingerprint& cached = m_fingerprints[id % m_fingerprints.size()];
    if (std::exchange(cached.tokenId, id) != id) {
        const QByteArray digits = tokenFingerprint(traceBytes(token)).toLatin1();
        std::copy_n(digits.begin(), cached.digits.size(), cached.digits.begin());
    }
    return { cached.digits.data(), cached.digits.size() };
}

QByteArray CommandText::text()
{
    QByteArray text;
    text.reserve(qsizetype(m_text.size()) + qsizetype(m_markedTokens.size()) * qsizetype(sizeof(Fingerprint::digits)));
    std::string_view rest = m_text;
    for (const std::string_view token : m_markedTokens) {
        const size_t mark = rest.find(shownTokenMark);
        text.append(traceBytes(rest.substr(0, mark))).append('#').append(traceBytes(fingerprintOf(token)));
        rest.remove_prefix(mark + 1);
    }
    text.append(traceBytes(rest));
    return text;
}

} // namespace lockscope
