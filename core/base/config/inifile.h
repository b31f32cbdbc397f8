// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QByteArrayList>
#include <QVariant>

#include <optional>

namespace lockscope {

/// The text of a settings file in the form of QSettings (INI). Changes single values and leaves everything else as
/// somebody has written it: comments, what is not known here, and the order. Names are `section/key`, in any case.
class IniFile {
public:
    /// `text`: as plainText() makes it.
    explicit IniFile(const QByteArray& text = {});

    struct Entry {
        QString name; ///< as it is written
        QByteArray value; ///< the same, with what may stand behind it
        int line = 0; ///< from 1
    };
    [[nodiscard]] const QList<Entry>& entries() const { return m_entries; }
    /// A line that sets nothing: it is no entry or comment, or has more than a section header.
    struct UnreadableLine {
        QString section;
        QString text;
        int line = 0; ///< from 1

        /// Whether the text has this name, in any case and with `_` or `-`.
        [[nodiscard]] bool mentions(QStringView name) const;
    };
    [[nodiscard]] const QList<UnreadableLine>& unreadableLines() const { return m_unreadableLines; }
    /// A QString, a QStringList or a QByteArray; invalid where there is none.
    [[nodiscard]] QVariant value(const QString& name) const;
    /// The entry that value() reads: the last with this name.
    [[nodiscard]] std::optional<Entry> find(const QString& name) const;
    /// One of these, a bool or a number. An invalid value removes the line.
    void setValue(const QString& name, const QVariant& value);
    [[nodiscard]] QByteArray text() const;

private:
    void read();

    QByteArrayList m_lines;
    QList<Entry> m_entries;
    QList<UnreadableLine> m_unreadableLines;
};

/// Blocks. Errors: as readText(); also Unreadable for a file with null bytes, whose settings would all be overlooked.
[[nodiscard]] Result<IniFile> readIniFile(const QString& path);

} // namespace lockscope
