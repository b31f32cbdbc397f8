// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "locks/names/keymarks.h"
#include "operations/model/lockoperation.h"
#include "redis/connectionuri.h"

#include <QList>

namespace lockscope {

/// A key with what is known of it, as the file has it.
struct MarkedKey {
    QString server;
    qint32 database = 0;
    QByteArray key;
    KeyMarks::Entry entry;
};

/// `marks.json`, version 1, beside the saved connections: what operators said of single keys, by server and database.
/// Every change reads it anew under a lock and replaces it atomically. Blocks while it reads or writes a small file.
class MarkFile {
public:
    /// Empty: the standard file.
    explicit MarkFile(const QString& path = {});

    [[nodiscard]] const QString& path() const { return m_path; }
    /// How the file names a deployment: its addresses, without user, password and database.
    [[nodiscard]] static QString serverName(const QList<ConnectionSpec>& specs);

    /// An absent file has none. Errors: Unreadable, with the line or entry that is not understood, NotSupported (of a
    /// later version).
    [[nodiscard]] Result<QList<MarkedKey>> load() const;
    /// Those of one deployment.
    [[nodiscard]] Result<KeyMarks> marksOf(const QString& server) const;
    /// What is known of the key that a look found. A file that cannot be read says nothing.
    [[nodiscard]] std::optional<KeyMark> markOf(const QString& server, const LockInspection& seen) const;
    /// Nothing: forgets what was said of the key. Errors: as load().
    [[nodiscard]] Status mark(
        const QString& server, qint32 database, const QByteArray& key, std::optional<KeyMark> mark) const;
    /// Stores `takenWith` and `takenUntilMs` of `taken`. Errors: as load().
    [[nodiscard]] Status noteTaken(
        const QString& server, qint32 database, const QByteArray& key, const KeyMarks::Entry& taken) const;
    /// Removes them again, unless another process has stored a later hold since. Errors: as load().
    [[nodiscard]] Status forgetTaken(
        const QString& server, qint32 database, const QByteArray& key, const KeyMarks::Entry& taken) const;

private:
    template <typename Change>
    [[nodiscard]] Status update(const QString& server, qint32 database, const QByteArray& key, Change change) const;

    QString m_path;
};

} // namespace lockscope
