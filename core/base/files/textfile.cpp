// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/textfile.h"

#include "base/text/bytetext.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QStringDecoder>

#include <algorithm>
#include <array>
#include <cstdio>

namespace lockscope {

namespace {

/// Carries tr() for the texts of this file that people read.
struct ReadingText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::TextFile)
};

struct NamedCharacter {
    char32_t character;
    const char* name; ///< as Unicode has it
};

// Those that come along when text is copied from web pages, chats and word processors.
constexpr std::array<NamedCharacter, 18> namedCharacters { { { 0x00, "null" }, { 0x1B, "escape" },
    { 0xA0, "no-break space" }, { 0xAD, "soft hyphen" }, { 0x2007, "figure space" }, { 0x2009, "thin space" },
    { 0x200B, "zero width space" }, { 0x200C, "zero width non-joiner" }, { 0x200D, "zero width joiner" },
    { 0x200E, "left-to-right mark" }, { 0x200F, "right-to-left mark" }, { 0x2028, "line separator" },
    { 0x2029, "paragraph separator" }, { 0x202F, "narrow no-break space" }, { 0x2060, "word joiner" },
    { 0x3000, "ideographic space" }, { 0xFEFF, "byte-order mark" }, { 0xFFFD, "replacement character" } } };

// Letters by their category, though nothing is drawn for them.
constexpr std::array<char32_t, 5> emptyLetters { 0x115F, 0x1160, 0x2800, 0x3164, 0xFFA0 };

constexpr std::array<const char*, 8> curlyQuotes { "\u201C", "\u201D", "\u201E", "\u2018", "\u2019", "\u201A", "\u00AB",
    "\u00BB" };

bool isUnseen(char32_t c)
{
    if (c == ' ' || c == '\t' || c == '\n')
        return false;
    switch (QChar::category(c)) {
    case QChar::Other_Control:
    case QChar::Other_Format:
    case QChar::Separator_Line:
    case QChar::Separator_Paragraph:
    case QChar::Separator_Space:
        return true;
    default:
        return c == 0xFFFD || std::ranges::find(emptyLetters, c) != emptyLetters.end();
    }
}

/// Persian, the languages of India and emoji are written with them: between letters of theirs they are no accident.
bool isJoiner(const QList<uint>& text, qsizetype at)
{
    constexpr uint lastAscii = 0x7F;
    return (text[at] == 0x200C || text[at] == 0x200D) && at > 0 && at + 1 < text.size() && text[at - 1] > lastAscii
        && text[at + 1] > lastAscii;
}

QString nameOf(char32_t c)
{
    const QString code = QStringLiteral("U+") + QString::number(uint(c), 16).toUpper().rightJustified(4, u'0');
    const auto* named = std::ranges::find(namedCharacters, c, &NamedCharacter::character);
    return named == namedCharacters.end() ? code : code + QStringLiteral(" (") + QLatin1StringView(named->name) + u')';
}

QByteArray inUtf8(QByteArrayView bytes)
{
    const std::optional<QStringConverter::Encoding> encoding = QStringConverter::encodingForData(bytes);
    if (!encoding || *encoding == QStringConverter::Utf8)
        return bytes.toByteArray();
    QStringDecoder decoder(*encoding);
    const QString text = decoder(bytes);
    return text.toUtf8();
}

/// The first byte that belongs to no character.
uchar firstStrayByte(QByteArrayView bytes)
{
    constexpr qsizetype longestCharacter = 4;
    qsizetype at = 0;
    for (qsizetype length = 1; length <= std::min(longestCharacter, bytes.size() - at); ++length) {
        if (isUtf8(bytes.sliced(at, length))) {
            at += length;
            length = 0;
        }
    }
    return uchar(bytes[std::min(at, bytes.size() - 1)]);
}

/// A warning about a character that looks like another one and therefore matches different keys. Empty if there is
/// none.
QString lookalikeWarning(const QString& text)
{
    // U+FF01 to U+FF5E are the full-width forms of printable ASCII. Input methods for Chinese and Japanese type them.
    constexpr char16_t firstFullWidth = 0xFF01;
    constexpr char16_t lastFullWidth = 0xFF5E;
    for (const QChar c : text) {
        if (c.unicode() >= firstFullWidth && c.unicode() <= lastFullWidth)
            return ReadingText::tr("the full-width character %1 (%2) does not match the ASCII character %3")
                .arg(QString(c), nameOf(c.unicode()), QString(QChar(c.unicode() - firstFullWidth + u'!')));
    }
    for (qsizetype i = 1; i < text.size(); ++i) {
        const QString composed
            = text[i].isMark() ? text.sliced(i - 1, 2).normalized(QString::NormalizationForm_C) : text;
        if (composed.size() == 1)
            return ReadingText::tr(
                "%1 contains a separate combining accent (%2), so it does not match the precomposed character (%3)")
                .arg(composed, nameOf(text[i].unicode()), nameOf(composed.front().unicode()));
    }
    return {};
}

/// The text before the character that the parser has refused.
QByteArrayView textBeforeJsonError(QByteArrayView text, const QJsonParseError& error)
{
    QByteArrayView read = text.first(std::clamp<qsizetype>(error.offset, 0, text.size()));
    if (error.error == QJsonParseError::GarbageAtEnd || error.error == QJsonParseError::IllegalNumber)
        return read;
    // For other errors, the parser has consumed that character and the spaces after it.
    while (!read.isEmpty() && QByteArrayView(" \t\n").contains(read.back()))
        read.chop(1);
    return read.isEmpty() ? read : read.chopped(1);
}

} // namespace

Result<QByteArray> readText(const QString& path, qint64 largest, TextPart part)
{
    const bool isInput = path == QLatin1StringView("-");
    const auto unreadable
        = [&path](const QString& why) { return fail(ErrorKind::Unreadable, path + QStringLiteral(": ") + why); };
    if (!isInput && QFileInfo(path).isDir())
        return unreadable(ReadingText::tr("the path is a folder"));
    QFile file(path);
    if (!(isInput ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return unreadable(file.errorString());
    // QIODevice::read() allocates as much as it is asked for, so the limit is approached in chunks. One byte beyond
    // the limit shows that the file is too large; a device has no end.
    constexpr qint64 chunkBytes = 256 * 1024;
    QByteArray bytes;
    while (bytes.size() <= largest && !(isInput && part == TextPart::FirstLine && bytes.contains('\n'))) {
        const QByteArray chunk = file.read(std::min(chunkBytes, largest + 1 - bytes.size()));
        if (chunk.isEmpty())
            break;
        bytes += chunk;
    }
    if (file.error() != QFileDevice::NoError)
        return unreadable(file.errorString());
    if (bytes.size() > largest)
        return unreadable(ReadingText::tr("the file is larger than %1 KiB").arg(largest / 1024));
    return plainText(bytes);
}

QByteArray plainText(QByteArrayView bytes)
{
    QByteArray text = inUtf8(bytes);
    while (text.startsWith("\xEF\xBB\xBF"))
        text.remove(0, 3);
    text.replace("\r\n", "\n");
    if (isUtf8(text)) // a token of arbitrary bytes may have this one
        text.replace('\r', '\n');
    // Files joined with cat keep their byte-order marks.
    text.replace("\n\xEF\xBB\xBF", "\n");
    return text;
}

Result<std::optional<QByteArray>> readTextIfPresent(const QString& path, qint64 largest)
{
    if (path != QLatin1StringView("-") && !QFileInfo::exists(path))
        return std::optional<QByteArray>();
    Result<QByteArray> text = readText(path, largest);
    if (!text)
        return fail(text.error());
    return std::optional(text->isNull() ? QByteArray("") : *text);
}

QString unseenIn(QByteArrayView text)
{
    // Mostly there is nothing but ASCII.
    const auto isPlain = [](char c) { return (c >= ' ' && c < 0x7F) || c == '\t' || c == '\n'; };
    if (std::ranges::all_of(text, isPlain))
        return {};
    if (!isUtf8(text))
        return ReadingText::tr("the byte 0x%1, which is not valid UTF-8")
            .arg(uint(firstStrayByte(text)), 2, 16, QLatin1Char('0'));
    const QList<uint> characters = QString::fromUtf8(text).toUcs4();
    for (qsizetype i = 0; i < characters.size(); ++i) {
        if (isUnseen(characters[i]) && !isJoiner(characters, i))
            return nameOf(characters[i]);
    }
    return {};
}

QString typedDoubt(QByteArrayView text)
{
    if (text.isEmpty())
        return {};
    if (const QString unseen = unseenIn(text); !unseen.isEmpty())
        return ReadingText::tr("the text contains an invisible character: %1").arg(unseen);
    const auto isAtAnEnd = [text](const char* sign) { return text.startsWith(sign) || text.endsWith(sign); };
    for (const char* quote : curlyQuotes) {
        if (isAtAnEnd(quote))
            return ReadingText::tr("the curly quote %1 is treated as part of the name; remove the quote")
                .arg(QString::fromUtf8(quote));
    }
    for (const char* sign : { "\"", "'", "`", ",", ";" }) {
        const bool isEscaped = text.size() > 1 && text[text.size() - 2] == '\\';
        if ((text.endsWith(sign) && !isEscaped) || (text.startsWith(sign) && *sign != ',' && *sign != ';'))
            return ReadingText::tr("the trailing %1 is treated as part of the name. Remove it, or write \\%1 if that "
                                   "character belongs in the name")
                .arg(QString::fromUtf8(sign));
    }
    if (text.startsWith("= ") || text.startsWith("> "))
        return ReadingText::tr("the leading %1 is treated as part of the name").arg(QLatin1Char(text.front()));
    if (text.contains(" //"))
        return ReadingText::tr("// is treated as part of the name; a comment begins with #");
    if (text.startsWith('[') && text.indexOf(']') == text.size() - 1 && (text.contains(':') || text.contains('*')))
        return ReadingText::tr("the brackets do not enclose a list; remove them");
    if (isAtAnEnd(" ") || isAtAnEnd("\t"))
        return ReadingText::tr("the trailing space is treated as part of the name");
    return lookalikeWarning(QString::fromUtf8(text));
}

Result<QJsonDocument> parseJson(const QByteArray& text)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(text, &error);
    if (error.error == QJsonParseError::NoError)
        return document;
    const QString cause = text.trimmed().isEmpty() ? ReadingText::tr("the file is empty") : error.errorString();
    const QByteArrayView before = textBeforeJsonError(text, error);
    return fail(ErrorKind::Unreadable,
        ReadingText::tr("line %1, column %2: %3")
            .arg(std::ranges::count(before, '\n') + 1)
            .arg(QString::fromUtf8(before.sliced(before.lastIndexOf('\n') + 1)).size() + 1)
            .arg(cause));
}

} // namespace lockscope
