// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/shortkey.h"

#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "base/text/randomtext.h"
#include "base/text/shellword.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr QChar omissionMark(0x2026);
constexpr QByteArrayView omissionMarkBytes("\xE2\x80\xA6");
constexpr char keyDigestMark = '~';
constexpr qsizetype keyDigestDigits = 12;
/// Fewer characters around an ellipsis would fit keys that the caller does not know.
constexpr qsizetype fewestTruncatedCharacters = 16;

QByteArray keyDigestOf(QByteArrayView key)
{
    return QCryptographicHash::hash(key.toByteArray(), QCryptographicHash::Sha256).toHex().left(keyDigestDigits);
}

/// The digest would confirm a guess of what is omitted, so that is at least three quarters of the text.
QString startOfRandomText(const QString& random)
{
    const bool isEscaped = random.startsWith(u'\\');
    return random.left(isEscaped ? 0 : std::min<qsizetype>(6, random.size() / 4)).section(omissionMark, 0, 0)
        + omissionMark;
}

QString withoutRandomTexts(QString text, const QList<RandomText>& found)
{
    // From the end, so that the earlier positions stay valid.
    std::for_each(found.crbegin(), found.crend(), [&text](const RandomText& random) {
        text.replace(random.start, random.size, startOfRandomText(text.mid(random.start, random.size)));
    });
    return text;
}

/// Keeps the columns of a table in place.
void replaceInColumns(QString& text, const QString& from, const QString& to)
{
    for (qsizetype at = text.indexOf(from); at >= 0; at = text.indexOf(from, at + to.size())) {
        const bool isCell = QStringView(text).sliced(at + from.size()).startsWith(u"  ");
        text.replace(at, from.size(), isCell ? to.leftJustified(from.size()) : to);
    }
}

/// A key that has long random text.
struct ShortenedKey {
    QByteArray key;
    QString shown;
    QString shortForm;
    QStringList randomTexts {};
};

/// How much of a key stands before and behind an ellipsis.
struct TruncatedKey {
    qsizetype head = 0;
    qsizetype tail = 0;

    [[nodiscard]] qsizetype size() const { return head + tail; }
};

TruncatedKey truncatedKeyAt(QStringView text, qsizetype at, QStringView shown)
{
    TruncatedKey seen { std::min(at, shown.size()), std::min(text.size() - at - 1, shown.size()) };
    while (seen.head > 0 && !text.first(at).endsWith(shown.first(seen.head)))
        --seen.head;
    while (seen.tail > 0 && !text.sliced(at + 1).startsWith(shown.last(seen.tail)))
        --seen.tail;

    // A tail that ends within a word belongs to another key, and one before a digest to a short form.
    const qsizetype end = at + 1 + seen.tail;
    const char next = end < text.size() ? text[end].toLatin1() : ' ';
    const bool endsWord = !isLetter(next) && !isDigit(next) && next != keyDigestMark;
    return seen.head > 0 && seen.tail > 0 && seen.size() < shown.size() && endsWord ? seen : TruncatedKey();
}

/// Replaces the forms in which texts mention some keys.
class KeyShortener {
public:
    explicit KeyShortener(const QByteArrayList& keys)
    {
        QSet<QByteArray> seen;
        for (const QByteArray& key : keys) {
            const QString shown = displayText(key);
            const QList<RandomText> found = seen.contains(key) ? QList<RandomText>() : randomTextsIn(shown);
            if (found.isEmpty())
                continue;

            seen.insert(key);
            ShortenedKey one { key, shown, shortKeyText(key) };
            for (const RandomText& random : found)
                one.randomTexts += shown.mid(random.start, random.size);
            m_keys.append(one);
        }
        // One key can be part of another.
        std::ranges::stable_sort(m_keys, std::greater(), [](const ShortenedKey& one) { return one.shown.size(); });
    }

    [[nodiscard]] QString shortened(QString text) const
    {
        replaceTruncatedKeys(text);
        for (const ShortenedKey& one : m_keys) {
            if (one.shown.contains(u'\'') || one.shown.contains(u'\\'))
                text.replace(shellWord(one.shown.toUtf8()), shellWord(one.shortForm.toUtf8()));
            replaceInColumns(text, one.shown, one.shortForm);
            if (const QByteArray encoded = one.key.toPercentEncoding(); encoded != one.key)
                text.replace(QLatin1StringView(encoded), QLatin1StringView(one.shortForm.toUtf8().toPercentEncoding()));
        }
        for (const ShortenedKey& one : m_keys) {
            for (const QString& random : one.randomTexts)
                text.replace(random, startOfRandomText(random));
        }
        return text;
    }

private:
    void replaceTruncatedKeys(QString& text) const
    {
        for (qsizetype at = text.indexOf(omissionMark); at >= 0; at = text.indexOf(omissionMark, at + 1)) {
            TruncatedKey best;
            const ShortenedKey* meant = nullptr; // null if several fit equally well
            for (const ShortenedKey& one : m_keys) {
                const TruncatedKey seen = truncatedKeyAt(text, at, one.shown);
                if (seen.size() >= std::max(best.size(), fewestTruncatedCharacters)) {
                    meant = seen.size() > best.size() ? &one : nullptr;
                    best = seen;
                }
            }
            if (!meant)
                continue;

            text.replace(at - best.head, best.size() + 1, meant->shortForm);
            at += meant->shortForm.size() - best.head - 1;
        }
    }

    QList<ShortenedKey> m_keys;
};

QString withoutOtherRandomText(const QString& text, const QStringList& kept)
{
    static const QRegularExpression ofConnection(
        QStringLiteral(R"(lockscope://\S+|--(?:uri|connection|recorder|kube[a-z-]*|[a-z-]+-file)[ =](?:'[^']*'|\S+))"));

    QList<RandomText> found = randomTextsIn(text);
    const auto spare = [&found](qsizetype start, qsizetype size) {
        found.removeIf(
            [=](const RandomText& one) { return one.start >= start && one.start + one.size <= start + size; });
    };
    found.removeIf([](const RandomText& one) { return one.mayBeHost; });
    for (auto matches = ofConnection.globalMatch(text); !found.isEmpty() && matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        spare(match.capturedStart(), match.capturedLength());
    }
    for (const QString& name : kept) {
        for (qsizetype at = name.isEmpty() ? -1 : text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1))
            spare(at, name.size());
    }
    return withoutRandomTexts(text, found);
}

/// A pattern with an ellipsis would select nothing, which a reader takes for "no locks".
QString withUsablePatterns(QString text)
{
    static const QRegularExpression pattern(QStringLiteral(R"(--match \K('?)([^\s']*\x{2026}[^\s']*)\1)"));
    for (QRegularExpressionMatch match = pattern.match(text); match.hasMatch();
         match = pattern.match(text, match.capturedStart() + 1)) {
        if (QString glob = match.captured(2); !isShortKey(glob.toUtf8()))
            text.replace(
                match.capturedStart(), match.capturedLength(), u'\'' + glob.replace(omissionMark, u'*') + u'\'');
    }
    return text;
}

QString withAllKeysShort(const QString& text, const KeyShortener& shortener, const QStringList& kept)
{
    return withUsablePatterns(withoutOtherRandomText(shortener.shortened(text), kept));
}

} // namespace

QString shortKeyText(QByteArrayView key)
{
    QString shown = displayText(key);
    const QList<RandomText> found = randomTextsIn(shown);
    if (found.isEmpty())
        return shown;
    return withoutRandomTexts(shown, found) + QLatin1Char(keyDigestMark) + QLatin1StringView(keyDigestOf(key));
}

bool isShortKey(QByteArrayView typed)
{
    const qsizetype mark = typed.size() - keyDigestDigits - 1;
    return mark > 0 && typed[mark] == keyDigestMark && std::ranges::all_of(typed.last(keyDigestDigits), isHexDigit)
        && typed.contains(omissionMarkBytes);
}

bool isShortKeyOf(QByteArrayView typed, QByteArrayView key)
{
    if (!isShortKey(typed))
        return false;

    // Most keys differ at their start, which is cheaper to compare. An escape or a mask ends what can be compared.
    qsizetype certain = typed.indexOf(omissionMarkBytes);
    for (const char uncertain : { '\\', '*' }) {
        if (const qsizetype at = typed.indexOf(uncertain); at >= 0)
            certain = std::min(certain, at);
    }
    return key.startsWith(typed.first(certain)) && typed.endsWith(keyDigestOf(key));
}

QString withShortKeys(const QString& text, const QByteArrayList& keys, const QStringList& kept)
{
    return withAllKeysShort(text, KeyShortener(keys), kept);
}

QString htmlWithShortKeys(const QString& html, const QByteArrayList& keys, const QStringList& kept)
{
    static const QRegularExpression betweenTags(QStringLiteral("(?<!<style)>\\K[^<>]{16,}+(?=<)"));
    constexpr std::array<std::pair<QStringView, QStringView>, 4> entities { { { u"&lt;", u"<" }, { u"&gt;", u">" },
        { u"&quot;", u"\"" }, { u"&amp;", u"&" } } };

    const KeyShortener shortener(keys);
    QString page;
    qsizetype copied = 0;
    for (auto matches = betweenTags.globalMatch(html); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        QString text = match.captured();
        for (const auto& [entity, character] : entities)
            text.replace(entity.toString(), character.toString());

        if (const QString shortened = withAllKeysShort(text, shortener, kept); shortened != text) {
            page += html.mid(copied, match.capturedStart() - copied) + shortened.toHtmlEscaped();
            copied = match.capturedEnd();
        }
    }
    return page + html.mid(copied);
}

} // namespace lockscope
