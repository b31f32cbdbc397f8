// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/terminalpicture.h"

#include <QList>

#include <algorithm>

#include <wchar.h> // NOLINT(modernize-deprecated-headers): wcwidth() is POSIX, and in no C++ header

namespace lockscope {

namespace {

int lengthOfCharacter(uchar first) { return first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4; }

} // namespace

void TerminalPicture::resize(QSize size)
{
    m_size = size;
    m_lines.resize(size_t(size.height()), blankLine());
    for (Line& line : m_lines)
        line.resize(size_t(size.width()), QStringLiteral(" "));
    m_top = 0;
    m_bottom = size.height() - 1;
    m_row = std::min(m_row, m_bottom);
    m_column = std::min(m_column, size.width() - 1);
}

void TerminalPicture::feed(const QByteArray& bytes)
{
    const QByteArray all = std::exchange(m_rest, {}) + bytes;
    for (qsizetype i = 0; i < all.size();) {
        const char c = all.at(i);
        if (c == '\x1b') {
            const qsizetype length = takeSequence(all, i);
            if (length == 0) {
                m_rest = all.mid(i);
                return;
            }
            i += length;
            continue;
        }
        const int length = uchar(c) < 0x20 ? 1 : lengthOfCharacter(uchar(c));
        if (i + length > all.size()) {
            m_rest = all.mid(i);
            return;
        }
        if (c == '\r')
            m_column = 0;
        else if (c == '\n')
            newLine();
        else if (c == '\b')
            m_column = std::max(0, m_column - 1);
        else if (c == '\t')
            m_column = std::min(m_size.width() - 1, (m_column / 8 + 1) * 8);
        else if (uchar(c) >= 0x20)
            put(QString::fromUtf8(all.mid(i, length)));
        i += length;
    }
}

/// How long the sequence is; 0: its end has not come yet.
qsizetype TerminalPicture::takeSequence(const QByteArray& bytes, qsizetype from)
{
    if (from + 1 >= bytes.size())
        return 0;
    const char kind = bytes.at(from + 1);
    if (kind == 'M') {
        if (m_row == m_top)
            scroll(m_top, -1);
        else
            --m_row;
        return 2;
    }
    if (kind == '(' || kind == ')')
        return from + 2 < bytes.size() ? 3 : 0;
    if (kind != '[')
        return 2;
    qsizetype end = from + 2;
    while (end < bytes.size() && (uchar(bytes.at(end)) < 0x40))
        ++end;
    if (end == bytes.size())
        return 0;
    QByteArray parameters = bytes.mid(from + 2, end - from - 2);
    const bool isPrivate = parameters.startsWith('?');
    if (isPrivate)
        parameters.remove(0, 1);
    std::vector<int> numbers;
    for (const QByteArray& number : parameters.split(';'))
        numbers.push_back(number.toInt());
    control(bytes.at(end), numbers, isPrivate);
    return end + 1 - from;
}

void TerminalPicture::control(char command, const std::vector<int>& numbers, bool isPrivate)
{
    const int first = numbers.front();
    const int count = std::max(1, first);
    const int second = numbers.size() > 1 ? std::max(1, numbers[1]) : 1;
    if (isPrivate) {
        if (first == 1049)
            m_isAlternate = command == 'h';
        // curses turns wrapping off to write the last cell of the screen, so the cursor stays in that cell.
        if (first == 7)
            m_column = std::min(m_column, m_size.width() - 1);
        return;
    }
    switch (command) {
    case 'H':
        m_row = count - 1;
        m_column = second - 1;
        break;
    case 'd':
        m_row = count - 1;
        break;
    case 'G':
        m_column = count - 1;
        break;
    case 'A':
        m_row -= count;
        break;
    case 'B':
        m_row += count;
        break;
    case 'C':
        m_column += count;
        break;
    case 'D':
        m_column -= count;
        break;
    case 'r':
        m_top = count - 1;
        m_bottom = numbers.size() > 1 ? second - 1 : m_size.height() - 1;
        m_row = m_column = 0;
        break;
    case 'b':
        for (int i = 0; i < count; ++i)
            put(m_last);
        break;
    default:
        edit(command, command == 'J' || command == 'K' ? first : count);
    }
    m_row = std::clamp(m_row, 0, m_size.height() - 1);
    m_column = std::clamp(m_column, 0, m_size.width());
}

void TerminalPicture::edit(char command, int count)
{
    Line& line = m_lines[size_t(m_row)];
    const auto cursor = line.begin() + std::min(m_column, m_size.width() - 1);
    const int cells = std::min(count, int(line.end() - cursor));
    switch (command) {
    case 'J':
        std::fill(count == 2 ? line.begin() : cursor, line.end(), QStringLiteral(" "));
        for (int row = count == 2 ? 0 : m_row + 1; row < m_size.height(); ++row)
            m_lines[size_t(row)] = blankLine();
        break;
    case 'K':
        std::fill(count == 0 ? cursor : line.begin(), count == 1 ? cursor + 1 : line.end(), QStringLiteral(" "));
        break;
    case 'X':
        std::fill(cursor, cursor + cells, QStringLiteral(" "));
        break;
    case 'P':
        line.erase(cursor, cursor + cells);
        line.resize(size_t(m_size.width()), QStringLiteral(" "));
        break;
    case '@':
        line.insert(cursor, size_t(cells), QStringLiteral(" "));
        line.resize(size_t(m_size.width()));
        break;
    case 'L':
        scroll(m_row, -count);
        break;
    case 'M':
        scroll(m_row, count);
        break;
    case 'S':
        scroll(m_top, count);
        break;
    case 'T':
        scroll(m_top, -count);
        break;
    default:
        break; // colours, modes, window titles
    }
}

/// Lines from `top` to the bottom of the part that scrolls go up, or down where `lines` is negative.
void TerminalPicture::scroll(int top, int lines)
{
    for (int i = 0; i < std::min(std::abs(lines), m_bottom - top + 1); ++i) {
        m_lines.erase(m_lines.begin() + (lines > 0 ? top : m_bottom));
        m_lines.insert(m_lines.begin() + (lines > 0 ? m_bottom : top), blankLine());
    }
}

void TerminalPicture::newLine()
{
    if (m_row == m_bottom)
        scroll(m_top, 1);
    else
        m_row = std::min(m_row + 1, m_size.height() - 1);
}

void TerminalPicture::put(const QString& character)
{
    const int width = std::max(0, ::wcwidth(wchar_t(character.toUcs4().value(0))));
    if (m_column + width > m_size.width()) {
        m_column = 0;
        newLine();
    }
    Line& line = m_lines[size_t(m_row)];
    if (width == 0 && m_column > 0) {
        line[size_t(m_column - 1)] += character;
        return;
    }
    line[size_t(m_column)] = character;
    if (width == 2)
        line[size_t(m_column + 1)] = QString();
    m_column += width;
    m_last = character;
}

QString TerminalPicture::line(int row) const
{
    QString text;
    for (const QString& cell : m_lines.at(size_t(row)))
        text += cell;
    while (text.endsWith(QLatin1Char(' ')))
        text.chop(1);
    return text;
}

QString TerminalPicture::text() const
{
    QString text;
    for (int row = 0; row < m_size.height(); ++row)
        text += line(row) + QLatin1Char('\n');
    return text;
}

} // namespace lockscope
