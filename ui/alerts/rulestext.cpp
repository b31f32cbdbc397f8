// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rulestext.h"

#include "base/config/confreader.h"
#include "base/config/conftext.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// Captures the name and the comment.
QRegularExpressionMatch matchRuleHeader(const QString& line)
{
    static const QRegularExpression header(QStringLiteral(R"(^\s*\[\s*rule\s+([^\s\]]+)\s*\]\s*([#;].*)?$)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    return header.match(line);
}

struct RuleEntry {
    QString key; ///< lower case; empty: the line is not an entry
    QString start; ///< the line up to the value
    QString value;
    QString comment; ///< with the spaces before it
};

RuleEntry parseRuleEntry(const QString& line)
{
    const ConfLine<QStringView> entry = readConfLine(line);
    const auto endsKey = [](QChar c) { return c.isSpace() || c == u'#' || c == u';'; };
    if (entry.kind != ConfLineKind::Entry || std::any_of(entry.key.begin(), entry.key.end(), endsKey))
        return {};
    const QByteArray written = entry.value.toUtf8();
    const QByteArrayView plain = withoutComment(written);
    const QString start = entry.value.isEmpty() ? line : line.first(entry.value.data() - line.data());
    return { entry.key.toString().toLower(), start, QString::fromUtf8(withoutQuotes(plain)).trimmed(),
        QString::fromUtf8(written.mid(plain.size())) };
}

/// Quotes the value if the parser would otherwise drop a part of it as quotes or as a comment.
QString ruleEntryLine(const RuleEntry& entry)
{
    const QString comment
        = entry.comment.isEmpty() || entry.comment.front().isSpace() ? entry.comment : QString(u' ' + entry.comment);
    QString line;
    for (const QLatin1StringView quote : { QLatin1StringView(""), QLatin1StringView("'"), QLatin1StringView("\"") }) {
        line = entry.start + quote + entry.value + quote + comment;
        if (parseRuleEntry(line).value == entry.value)
            break;
    }
    return line;
}

} // namespace

RulesText::RulesText(const QString& text)
    : m_lines(text.split(u'\n'))
{
}

QStringList RulesText::names() const
{
    QStringList found;
    for (const QString& line : m_lines) {
        if (const QRegularExpressionMatch header = matchRuleHeader(line); header.hasMatch())
            found += header.captured(1);
    }
    return found;
}

RulesText::Section RulesText::section(const QString& rule) const
{
    Section found;
    for (qsizetype i = 0; i < m_lines.size(); ++i) {
        const ConfLine<QStringView> line = readConfLine(m_lines[i]);
        if (line.kind == ConfLineKind::Header && found.header >= 0)
            break;
        if (line.kind == ConfLineKind::Header && matchRuleHeader(line.text.toString()).captured(1) == rule)
            found.header = i;
        if (found.header >= 0 && line.kind != ConfLineKind::Blank && line.kind != ConfLineKind::Comment)
            found.end = i + 1;
    }
    return found;
}

qsizetype RulesText::entry(const Section& within, const QString& key) const
{
    for (qsizetype i = within.header + 1; i < within.end; ++i) {
        if (parseRuleEntry(m_lines[i]).key == key)
            return i;
    }
    return -1;
}

std::optional<QString> RulesText::value(const QString& rule, const QString& key) const
{
    const qsizetype index = entry(section(rule), key);
    return index < 0 ? std::nullopt : std::optional(parseRuleEntry(m_lines[index]).value);
}

void RulesText::setValue(const QString& rule, const QString& key, const QString& value)
{
    const QString line = QString(value).replace(u'\n', u' ').replace(u'\r', u' ').trimmed();
    Section within = section(rule);
    if (const qsizetype index = entry(within, key); index >= 0) {
        if (line.isEmpty())
            return removeLine(index);
        RuleEntry changed = parseRuleEntry(m_lines[index]);
        changed.value = line;
        m_lines[index] = ruleEntryLine(changed);
        return;
    }
    if (line.isEmpty())
        return;
    if (within.header < 0) {
        if (m_lines.last().isEmpty())
            m_lines.removeLast();
        if (!m_lines.isEmpty() && !m_lines.last().isEmpty())
            m_lines += QString();
        m_lines << QStringLiteral("[rule %1]").arg(rule) << QString();
        within.end = m_lines.size() - 1;
    }
    m_lines.insert(within.end, ruleEntryLine({ key, key + QStringLiteral(" = "), line, {} }));
}

void RulesText::rename(const QString& rule, const QString& name)
{
    if (const qsizetype header = section(rule).header; header >= 0)
        m_lines[header].replace(matchRuleHeader(m_lines[header]).capturedStart(1), rule.size(), name);
}

void RulesText::remove(const QString& rule)
{
    const Section within = section(rule);
    for (qsizetype i = within.end - 1; i >= within.header && i >= 0; --i) {
        if (readConfLine(m_lines[i]).kind != ConfLineKind::Comment)
            removeLine(i);
    }
}

void RulesText::removeLine(qsizetype index)
{
    const QRegularExpressionMatch header = matchRuleHeader(m_lines[index]);
    const QString comment = header.hasMatch() ? header.captured(2) : parseRuleEntry(m_lines[index]).comment.trimmed();
    if (comment.isEmpty() && m_lines.size() > 1)
        m_lines.removeAt(index);
    else
        m_lines[index] = comment;
}

} // namespace lockscope
