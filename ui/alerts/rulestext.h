// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <optional>

namespace lockscope {

/// The text of a rules file, edited one entry at a time. Comments, hooks, unknown keys, order and spacing stay as they
/// were written. The text need not be valid.
class RulesText {
public:
    explicit RulesText(const QString& text = {});
    [[nodiscard]] QString text() const { return m_lines.join(u'\n'); }

    /// The names of the `[rule NAME]` sections, in order.
    [[nodiscard]] QStringList names() const;
    /// Without quotes and comment; nothing if the rule's section has no such entry.
    [[nodiscard]] std::optional<QString> value(const QString& rule, const QString& key) const;
    /// Appends the section and the entry where they are missing. An empty value removes the entry.
    void setValue(const QString& rule, const QString& key, const QString& value);
    void rename(const QString& rule, const QString& name);
    /// Removes the header and the entries, but not the comments.
    void remove(const QString& rule);

private:
    /// Line indices; `header` is -1 if there is no such section.
    struct Section {
        qsizetype header = -1;
        qsizetype end = -1; ///< after its last entry
    };
    [[nodiscard]] Section section(const QString& rule) const;
    [[nodiscard]] qsizetype entry(const Section& within, const QString& key) const; ///< -1: none
    void removeLine(qsizetype index);

    QStringList m_lines;
};

} // namespace lockscope
