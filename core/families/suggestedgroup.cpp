// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/suggestedgroup.h"

#include "base/text/letters.h"
#include "families/declared/familyfile.h"
#include "families/model/bytetests.h"
#include "families/model/tokenshape.h"

#include <QCryptographicHash>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostSuggestedPatterns = 12;
constexpr qsizetype longestSuggestedName = 40;

bool isKeyWordByte(char c) { return isLetter(c) || isDigit(c); }

/// The words of `text`, followed by a digest of `origin` unless that is empty.
QByteArray suggestedGroupName(QByteArrayView text, QByteArrayView origin)
{
    constexpr qsizetype digestBytes = 3;
    QByteArray name;
    for (const char c : text) {
        if (isKeyWordByte(c))
            name += c;
        else if (!name.isEmpty() && !name.endsWith('-'))
            name += '-';
    }
    if (name.endsWith('-'))
        name.chop(1);
    if (name.isEmpty())
        name = "keys";
    if (!origin.isEmpty())
        name += '-' + QCryptographicHash::hash(origin, QCryptographicHash::Sha256).first(digestBytes).toHex();
    return name.right(longestSuggestedName);
}

/// Appends bytes so that the file's parser takes them literally.
void appendLiteralKeyPart(QByteArray& pattern, QByteArrayView bytes)
{
    for (const char c : bytes) {
        if (c <= ' ' || c > '~' || QByteArrayView("#;\"'").contains(c) || (c == '/' && pattern.isEmpty()))
            pattern += "\\x" + QByteArray(1, c).toHex();
        else if (QByteArrayView("*?[]\\<").contains(c))
            pattern += QByteArray(1, '\\') + c;
        else
            pattern += c;
    }
}

/// A UUID, a run of letters and digits, or one other byte.
struct KeyPart {
    QByteArrayView bytes;
    QByteArrayView wildcard {}; ///< matches other identifiers of this form, but no word; empty if this is no identifier
};

KeyPart firstKeyPart(QByteArrayView rest)
{
    constexpr qsizetype uuidSize = 36;
    constexpr qsizetype shortestDigest = 8;
    if (rest.size() >= uuidSize && isDashedUuid(rest.first(uuidSize)))
        return { rest.first(uuidSize), R"(????????-*)" };
    const QByteArrayView word = rest.first(std::ranges::find_if_not(rest, isKeyWordByte) - rest.begin());
    if (word.isEmpty())
        return { rest.first(1) };
    const auto digits = std::ranges::count_if(word, isDigit);
    if (digits == word.size())
        return { word, "[0-9]*" };
    if (digits > 0 && word.size() >= shortestDigest && isHex(word))
        return { word, "*[0-9]*" };
    // A word can contain digits, as `oauth2` does. In `order4711`, only the number is an identifier.
    if (digits <= 2)
        return { word };
    const qsizetype letters = std::ranges::find_if(word, isDigit) - word.begin();
    return letters + digits == word.size() ? KeyPart { word.first(letters) } : KeyPart { word, "*[0-9]*" };
}

/// A `*` at the end of a pattern would also match longer keys, such as `lock:mail:1:send` for `lock:mail:1`.
QByteArray closingWildcardOf(const KeyPart& part)
{
    return std::ranges::all_of(part.bytes, isDigit) ? QByteArray("[0-9]") : QByteArray(part.bytes.size(), '?');
}

QList<KeyPart> keyPartsOf(QByteArrayView key)
{
    QList<KeyPart> parts;
    for (; !key.isEmpty(); key = key.sliced(parts.constLast().bytes.size()))
        parts += firstKeyPart(key);
    return parts;
}

bool namesPurposeOfKey(const KeyPart& part)
{
    const QByteArray word = part.bytes.toByteArray().toLower();
    return part.wildcard.isEmpty() && isKeyWordByte(word.front()) && !word.startsWith("lock")
        && !word.startsWith("mutex");
}

QString groupSectionText(const QByteArray& name, const QByteArrayList& patterns, LockRole role)
{
    const QByteArray text = "[group " + name + "]\nkey = " + patterns.join("\nkey = ");
    return QString::fromLatin1(text) + u"\nrole = " + lockRoleName(role);
}

} // namespace

QString groupDeclaration(QByteArrayView pattern, LockRole role)
{
    QByteArray escaped;
    for (const char& c : pattern) {
        if (c == '*')
            escaped += c;
        else
            appendLiteralKeyPart(escaped, { &c, 1 });
    }
    // Two sections with one name would make the whole file invalid, so a name that lost part of its pattern is tagged.
    const auto isKept = [](char c) { return isKeyWordByte(c) || QByteArrayView(":*-_").contains(c); };
    const bool isPlain = pattern.size() <= longestSuggestedName && std::ranges::all_of(pattern, isKept);
    return groupSectionText(suggestedGroupName(pattern, isPlain ? QByteArrayView() : pattern), { escaped }, role);
}

QByteArray declarablePatternOf(const QByteArray& key)
{
    const QList<KeyPart> parts = keyPartsOf(key);
    // A pattern such as `lock:[0-9]*` would also declare the locks of other applications.
    const bool hasPurpose = std::ranges::any_of(parts, namesPurposeOfKey);
    // A wildcard also matches separators, so one before the first word would admit any prefix.
    bool hasWord = false;
    QByteArray pattern;
    for (const KeyPart& part : parts) {
        if (hasPurpose && hasWord && !part.wildcard.isEmpty())
            pattern += &part == &parts.constLast() ? closingWildcardOf(part) : part.wildcard.toByteArray();
        else
            appendLiteralKeyPart(pattern, part.bytes);
        hasWord = hasWord || (part.wildcard.isEmpty() && isKeyWordByte(part.bytes.front()));
    }
    return pattern;
}

QString declarationOfKeys(const QByteArrayList& keys, LockRole role, QByteArrayView origin)
{
    QByteArrayList patterns;
    for (const QByteArray& key : keys) {
        const QByteArray pattern = declarablePatternOf(key);
        if (patterns.contains(pattern))
            continue;
        patterns += pattern;
        // A glob cannot repeat a character class, so numbers of several digits need a second pattern.
        if (pattern.endsWith("[0-9]"))
            patterns += pattern + "*[0-9]";
        if (patterns.size() > mostSuggestedPatterns)
            return {};
    }
    QByteArray words;
    for (const QList<KeyPart> parts = keyPartsOf(keys.first()); const KeyPart& part : parts)
        words += part.wildcard.isEmpty() ? part.bytes : QByteArrayView();
    const QString section = groupSectionText(suggestedGroupName(words, origin), patterns, role);
    return parseFamilyFile(section.toLatin1(), {}).faults.isEmpty() ? section : QString();
}

} // namespace lockscope
