// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/inifile.h"

#include "base/config/confreader.h"
#include "base/files/textfile.h"
#include "base/text/letters.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr std::pair<char, char> shortEscapes[]
    = { { 'a', '\a' }, { 'b', '\b' }, { 'f', '\f' }, { 'n', '\n' }, { 'r', '\r' }, { 't', '\t' }, { 'v', '\v' } };

/// `at` is on the backslash and goes behind the escape.
QString unescaped(QByteArrayView text, qsizetype& at)
{
    if (++at == text.size())
        return {};
    const char c = text[at++];
    const bool isOctal = c >= '0' && c <= '7';
    if (c == 'x' || isOctal) {
        const qsizetype begin = isOctal ? at - 1 : at;
        while (at < text.size() && isHexDigit(text[at]) && (!isOctal || (text[at] >= '0' && text[at] <= '7')))
            ++at;
        return QChar(char16_t(text.sliced(begin, at - begin).toByteArray().toUInt(nullptr, isOctal ? 8 : 16)));
    }
    for (const auto& [letter, byte] : shortEscapes) {
        if (c == letter)
            return QChar(QLatin1Char(byte));
    }
    return QChar(QLatin1Char(c));
}

/// The texts of a value with commas between them.
QStringList textsOf(QByteArrayView value)
{
    QStringList texts;
    QString text;
    qsizetype kept = 0; // of `text`: blanks behind it do not count
    bool isQuoted = false;
    for (qsizetype at = 0; at < value.size();) {
        const char c = value[at];
        if (c == '"') {
            isQuoted = !isQuoted;
            kept = text.size();
            ++at;
        } else if (c == '\\') {
            text += unescaped(value, at);
            kept = text.size();
        } else if (c == ',' && !isQuoted) {
            texts += text.left(kept);
            text.clear();
            kept = 0;
            ++at;
        } else if ((c == ' ' || c == '\t') && !isQuoted) {
            if (!text.isEmpty())
                text += QLatin1Char(c);
            ++at;
        } else {
            qsizetype end = at + 1;
            while (end < value.size() && !QByteArrayView("\"\\, \t").contains(value[end]))
                ++end;
            text += QString::fromUtf8(value.sliced(at, end - at));
            kept = text.size();
            at = end;
        }
    }
    return texts << text.left(kept);
}

QVariant valueOf(const QString& text)
{
    if (!text.startsWith(u'@'))
        return text;
    if (text.startsWith(QLatin1StringView("@ByteArray(")) && text.endsWith(u')'))
        return text.sliced(11, text.size() - 12).toLatin1();
    if (text.startsWith(QLatin1StringView("@@")))
        return text.sliced(1);
    return {}; // @Invalid(), and types that are not used here
}

QByteArray escaped(const QString& text, bool isBytes)
{
    QByteArray result;
    bool needsQuotes = text.startsWith(u' ') || text.endsWith(u' ');
    bool isBehindNumber = false; // a digit there would be read as a part of it
    for (const QChar c : text) {
        const char16_t code = c.unicode();
        const auto* letter
            = std::ranges::find(shortEscapes, code, [](const auto& one) { return char16_t(one.second); });
        if (c == u'"' || c == u'\\') {
            result += '\\';
            result += char(code);
            isBehindNumber = false;
        } else if (letter != std::end(shortEscapes)) {
            result += '\\';
            result += letter->first;
            isBehindNumber = false;
        } else if (code < ' ' || (code >= 0x7F && (isBytes || code == 0x7F || c.isSurrogate()))
            || (isBehindNumber && code < 0x7F && isHexDigit(char(code)))) {
            result += "\\x" + QByteArray::number(uint(code), 16);
            isBehindNumber = true;
        } else {
            needsQuotes = needsQuotes || c == u';' || c == u',' || c == u'=';
            result += QString(c).toUtf8();
            isBehindNumber = false;
        }
    }
    return needsQuotes ? '"' + result + '"' : result;
}

QByteArray writtenText(const QString& text) { return escaped(text.startsWith(u'@') ? u'@' + text : text, false); }

QByteArray writtenValue(const QVariant& value)
{
    if (value.typeId() == QMetaType::QByteArray)
        return escaped(QStringLiteral("@ByteArray(") + QString::fromLatin1(value.toByteArray()) + u')', true);
    if (value.typeId() != QMetaType::QStringList)
        return writtenText(value.toString());
    QByteArrayList texts;
    for (const QString& text : value.toStringList())
        texts += text.isEmpty() ? QByteArray("\"\"") : writtenText(text);
    return texts.isEmpty() ? QByteArray("@Invalid()") : texts.join(", ");
}

} // namespace

IniFile::IniFile(const QByteArray& text)
    : m_lines(text.isEmpty() ? QByteArrayList() : text.split('\n'))
{
    while (!m_lines.isEmpty() && m_lines.last().isEmpty())
        m_lines.removeLast();
    read();
}

void IniFile::read()
{
    m_entries.clear();
    m_unreadableLines.clear();
    QString section;
    const QByteArray whole = text();
    for (const ConfLine<QByteArrayView>& line : readConfLines(whole, UnclosedHeader::IsNoHeader)) {
        bool isUnreadable = line.kind == ConfLineKind::Malformed;
        if (line.kind == ConfLineKind::Header) {
            const qsizetype end = line.text.indexOf(']');
            const QByteArrayView rest = line.text.sliced(end + 1).trimmed();
            section = QString::fromUtf8(line.text.sliced(1, end - 1)).trimmed() + u'/';
            isUnreadable = !rest.isEmpty() && !rest.startsWith('#') && !rest.startsWith(';');
        } else if (line.kind == ConfLineKind::Entry) {
            m_entries.append(
                { section + QString::fromUtf8(line.key).trimmed(), line.value.toByteArray(), line.number });
        }

        if (isUnreadable)
            m_unreadableLines.append({ section.left(section.size() - 1), QString::fromUtf8(line.text), line.number });
    }
}

bool IniFile::UnreadableLine::mentions(QStringView name) const
{
    return QString(text).replace(u'_', u'-').contains(name, Qt::CaseInsensitive);
}

std::optional<IniFile::Entry> IniFile::find(const QString& name) const
{
    for (const Qt::CaseSensitivity sensitivity : { Qt::CaseSensitive, Qt::CaseInsensitive }) {
        const auto found = std::find_if(m_entries.rbegin(), m_entries.rend(),
            [&](const Entry& entry) { return entry.name.compare(name, sensitivity) == 0; });
        if (found != m_entries.rend())
            return *found;
    }
    return std::nullopt;
}

QVariant IniFile::value(const QString& name) const
{
    const std::optional<Entry> entry = find(name);
    if (!entry)
        return {};
    const QStringList texts = textsOf(entry->value);
    if (texts.size() == 1)
        return valueOf(texts.first());
    QStringList values;
    for (const QString& text : texts)
        values += valueOf(text).toString();
    return values;
}

void IniFile::setValue(const QString& name, const QVariant& value)
{
    if (!value.isValid()) {
        if (const std::optional<Entry> before = find(name))
            m_lines.removeAt(before->line - 1);
        return read();
    }

    const QString section = name.section(u'/', 0, 0);
    const QByteArray line = name.section(u'/', 1).toUtf8() + '=' + writtenValue(value);
    if (const std::optional<Entry> before = find(name)) {
        m_lines[before->line - 1] = line;
    } else {
        qsizetype at = -1;
        for (const Entry& entry : std::as_const(m_entries)) {
            if (entry.name.startsWith(section + u'/', Qt::CaseInsensitive))
                at = entry.line;
        }
        if (at < 0) {
            if (!m_lines.isEmpty())
                m_lines += QByteArray();
            m_lines += '[' + section.toUtf8() + ']';
            at = m_lines.size();
        }
        m_lines.insert(at, line);
    }
    read();
}

QByteArray IniFile::text() const { return m_lines.isEmpty() ? QByteArray() : m_lines.join('\n') + '\n'; }

Result<IniFile> readIniFile(const QString& path)
{
    constexpr qint64 largestIniFile = 4 * 1024 * 1024;
    const Result<QByteArray> text = readText(path, largestIniFile);
    if (!text)
        return fail(text.error());
    if (text->contains('\0'))
        return fail(ErrorKind::Unreadable,
            path + QStringLiteral(": ")
                + QCoreApplication::translate(
                    "lockscope::IniFile", "the file contains null bytes; save it with UTF-8 encoding"));
    return IniFile(*text);
}

} // namespace lockscope
