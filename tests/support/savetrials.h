// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace lockscope {

/// A folder that can be made full or read-only: a small disk of its own where mounting is allowed. Elsewhere the limit
/// of this process for the size of files, and the folder's mode, do the same.
class SmallDisk {
public:
    SmallDisk();
    ~SmallDisk();
    SmallDisk(const SmallDisk&) = delete;
    SmallDisk& operator=(const SmallDisk&) = delete;

    [[nodiscard]] QString path(const QString& name) const { return m_folder.filePath(name); }
    void fill(); ///< until nothing more has place
    /// The words by which an error names the cause after fill().
    [[nodiscard]] const char* fullCause() const { return m_isMounted ? "space" : "file size limit"; }
    /// False where nothing can make it so: for root without the right to mount.
    [[nodiscard]] bool makeReadOnly();

private:
    void release();
    const QTemporaryDir m_folder;
    bool m_isMounted = false;
    bool m_isLimited = false;
};

/// Writes a file of this path; whatever it does beside that must be in the same folder.
using Saving = std::function<Status(const QString& path)>;

/// Saves over an old file on a full disk and in a read-only folder: each time the old file has to stay as it was, and
/// the cause has to be named. Answers what went wrong, or nothing.
[[nodiscard]] QString diskFault(const QString& name, const QByteArray& old, const Saving& save);
/// The same, and killed in the middle of writing. `save` has to write more than 256 bytes in this process.
[[nodiscard]] QString savingFault(const QString& name, const QByteArray& old, const Saving& save);

} // namespace lockscope

/// Fails the test with what savingFault() answers.
#define VERIFY_SAVES_SAFELY(name, old, save)                                                                           \
    do {                                                                                                               \
        const QString savingFaultFound = lockscope::savingFault(name, old, save);                                      \
        QVERIFY2(savingFaultFound.isEmpty(), qPrintable(savingFaultFound));                                            \
    } while (false)
