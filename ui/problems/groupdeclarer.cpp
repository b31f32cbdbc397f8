// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/groupdeclarer.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "families/familyfilewatcher.h"
#include "problemlines/normalgroup.h"
#include "problems/normalgroupdialog.h"

#include <QPushButton>

namespace lockscope {

GroupDeclarer::GroupDeclarer(const Session& session, QWidget* window)
    : QObject(window)
    , m_session(session)
    , m_window(window)
    , m_strip(new MessageStrip(window))
    , m_undo(m_strip->addButton(tr("Undo")))
{
    m_strip->setClosable(true);
    m_undo->setObjectName(QStringLiteral("undoDeclaration"));
    connect(m_undo, &QPushButton::clicked, this, &GroupDeclarer::undo);
}

void GroupDeclarer::ask(const QByteArray& key, LockRole role)
{
    if (!m_file)
        return;
    auto* dialog = new NormalGroupDialog(m_file->path(), key, role, m_session.trace().problems().diagnosis(), m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        m_section = dialog->section();
        m_file->load();
        m_undo->show();
        m_strip->showMessage(Tone::Positive,
            tr("Added %1 to %2.").arg(QString::fromLatin1(m_section).section(u'\n', 0, 0), m_file->name()));
    });
    dialog->open();
}

void GroupDeclarer::undo()
{
    if (const Status removed = removeGroupSection(m_file->path(), m_section); !removed)
        return m_strip->showError(removed.error());
    m_file->load();
    m_undo->hide();
    m_strip->showMessage(Tone::Info, tr("The declaration was removed from %1.").arg(m_file->name()));
}

} // namespace lockscope
