// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/rolenames.h"

#include <QObject>

class QPushButton;

namespace lockscope {

class FamilyFileWatcher;
class MessageStrip;
class Session;

/// Carries out "This is normal": opens the dialog, applies the declaration, and offers to undo it. GUI thread.
class GroupDeclarer final : public QObject {
    Q_OBJECT
public:
    /// `window` is the parent of this object and of its dialogs. `session` outlives it.
    GroupDeclarer(const Session& session, QWidget* window);

    [[nodiscard]] MessageStrip* strip() const { return m_strip; } ///< for the tab to place
    /// `file` outlives this object. Without one, ask() does nothing.
    void setFile(FamilyFileWatcher& file) { m_file = &file; }
    void ask(const QByteArray& key, LockRole role);

private:
    void undo();

    const Session& m_session;
    QWidget* m_window;
    MessageStrip* m_strip;
    QPushButton* m_undo;
    FamilyFileWatcher* m_file = nullptr;
    QByteArray m_section; // the latest one that was written
};

} // namespace lockscope
