// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/filterterms.h"

#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "base/text/urlpasswords.h"

#include <QCryptographicHash>

#include <algorithm>

namespace lockscope {

namespace {

bool isBareFilterCharacter(char32_t c)
{
    if (c >= 0x80)
        return QChar::isLetterOrNumber(c);
    return isLetter(char(c)) || isDigit(char(c)) || (c != 0 && QByteArrayView(":-_./@{}+").contains(char(c)));
}

/// The bytes as they are where that is unambiguous, otherwise in quotes.
QString filterLiteral(const QByteArray& bytes)
{
    constexpr char32_t middleDot = 0xB7; // separates the parts of an owner
    const bool isText = isUtf8(bytes) && !bytes.startsWith("\xEF\xBB\xBF"); // fromUtf8() drops that mark
    const QList<uint> points = (isText ? QString::fromUtf8(bytes) : QString::fromLatin1(bytes)).toUcs4();
    if (isText && !points.isEmpty() && std::ranges::all_of(points, isBareFilterCharacter))
        return QString::fromUtf8(bytes);
    QString quoted(u'"');
    char32_t previous = 0;
    for (const char32_t c : points) {
        const QString one = QStringView(QChar::fromUcs4(c)).toString();
        // Repeated spaces would be collapsed, and " #" starts a comment in alerts.conf.
        const bool isFragile = previous == ' ' && (c == ' ' || c == '#' || c == ';');
        if (c == '"' || c == '\\') {
            quoted += u'\\' + one;
        } else if (c < 0x80 ? c >= ' ' && c < 0x7f && !isFragile
                            : isText && (QChar::isLetterOrNumber(c) || c == middleDot)) {
            quoted += one;
        } else {
            const QByteArray encoded = isText ? one.toUtf8() : QByteArray(1, char(c));
            for (const char byte : encoded)
                quoted += QStringLiteral("\\x%1").arg(uint(uchar(byte)), 2, 16, QLatin1Char('0'));
        }
        previous = c;
    }
    return quoted + u'"';
}

} // namespace

QString exactKeyTerm(const QByteArray& key) { return QStringLiteral("key==") + filterLiteral(key); }

QString keyPrefixTerm(const QByteArray& prefix) { return exactKeyTerm(prefix) + u'*'; }

QString keyPatternTerm(const QByteArray& pattern)
{
    QStringList literals;
    for (const QByteArray& literal : pattern.split('*'))
        literals += literal.isEmpty() ? QString() : filterLiteral(literal);
    return QStringLiteral("key==") + literals.join(u'*');
}

QString exactHolderTerm(const QByteArray& holder)
{
    // The filter is displayed, so a token that contains a password is named by its fingerprint.
    constexpr int fingerprintDigits = 16;
    if (withMaskedUrls(holder) == holder)
        return QStringLiteral("holder==") + filterLiteral(holder);
    const QByteArray digest = QCryptographicHash::hash(holder, QCryptographicHash::Sha256).toHex();
    return QStringLiteral("holder==#") + QString::fromLatin1(digest.first(fingerprintDigits));
}

QString holderPrefixTerm(const QByteArray& prefix) { return QStringLiteral("holder==") + filterLiteral(prefix) + u'*'; }

ExactPattern::ExactPattern(const QString& value)
{
    const QByteArray typed = value.toUtf8();
    QByteArray literal; // still with its escapes
    bool isQuoted = false;
    for (qsizetype i = 0; i < typed.size(); ++i) {
        const char c = typed[i];
        const char next = i + 1 < typed.size() ? typed[i + 1] : '\0';
        if (isQuoted && c == '\\' && (next == '\\' || next == '"')) {
            literal += next == '"' ? "\"" : "\\x5c";
            ++i;
        } else if (c == '"' && (isQuoted || i == 0 || typed[i - 1] == '*')) {
            isQuoted = !isQuoted;
        } else if (c == '*' && !isQuoted) {
            m_literals += bytesOfEscaped(std::exchange(literal, {}));
        } else {
            literal += c;
        }
    }
    m_literals += bytesOfEscaped(literal);
}

bool ExactPattern::matches(QByteArrayView bytes) const
{
    if (m_literals.size() <= 1)
        return bytes == (m_literals.isEmpty() ? QByteArrayView() : QByteArrayView(m_literals.first()));
    const QByteArray& head = m_literals.first();
    const QByteArray& tail = m_literals.last();
    if (bytes.size() < head.size() + tail.size() || !bytes.startsWith(head) || !bytes.endsWith(tail))
        return false;
    QByteArrayView rest = bytes.sliced(head.size()).chopped(tail.size());
    for (qsizetype i = 1; i + 1 < m_literals.size(); ++i) {
        const qsizetype at = m_literals[i].isEmpty() ? 0 : rest.indexOf(m_literals[i]);
        if (at < 0)
            return false;
        rest = rest.sliced(at + m_literals[i].size());
    }
    return true;
}

QByteArray ExactPattern::redisGlob() const
{
    QByteArrayList globs;
    for (const QByteArray& literal : m_literals)
        globs += literalPattern(literal);
    return globs.join('*');
}

} // namespace lockscope
