// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/confreader.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isEqualsSign(char c) { return c == '='; }
bool isEqualsSign(QChar c) { return c == u'=' || c == u'\uFF1D'; }

template <class View> ConfLine<View> classifyConfLine(View line, UnclosedHeader unclosed)
{
    const View text = line.trimmed();
    if (text.isEmpty())
        return {};
    if (text.front() == u'#' || text.front() == u';')
        return { ConfLineKind::Comment, text };
    if (text.front() == u'['
        && (unclosed == UnclosedHeader::IsHeader || std::find(text.begin(), text.end(), u']') != text.end()))
        return { ConfLineKind::Header, text };
    const qsizetype equals
        = std::find_if(text.begin(), text.end(), [](auto c) { return isEqualsSign(c); }) - text.begin();
    if (equals == 0 || equals == text.size())
        return { ConfLineKind::Malformed, text };
    return { ConfLineKind::Entry, text, text.first(equals).trimmed(), text.sliced(equals + 1).trimmed() };
}

} // namespace

ConfLine<QStringView> readConfLine(QStringView line) { return classifyConfLine(line, UnclosedHeader::IsHeader); }

QList<ConfLine<QByteArrayView>> readConfLines(QByteArrayView text, UnclosedHeader unclosed)
{
    QList<ConfLine<QByteArrayView>> lines;
    for (int number = 1; !text.isEmpty(); ++number) {
        const qsizetype end = text.indexOf('\n');
        ConfLine<QByteArrayView> line = classifyConfLine(end < 0 ? text : text.first(end), unclosed);
        line.number = number;
        if (line.kind != ConfLineKind::Blank)
            lines.append(line);
        text = end < 0 ? QByteArrayView() : text.sliced(end + 1);
    }
    return lines;
}

void sortByLine(QList<ConfFault>& faults) { std::ranges::stable_sort(faults, {}, &ConfFault::line); }

QString faultText(const ConfFault& fault, const QString& fileName)
{
    return fileName + u':' + QString::number(fault.line) + QStringLiteral(": ") + fault.message;
}

} // namespace lockscope
