// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/lockfield.h"

#include "base/text/bytetext.h"

#include <QCompleter>
#include <QStringListModel>

namespace lockscope {

LockField::LockField(QWidget* parent)
    : QLineEdit(parent)
    , m_names(new QStringListModel(this))
{
    setAccessibleName(tr("Key or pattern"));
    setPlaceholderText(QStringLiteral("lock:orders:*"));
    setCompleter(new QCompleter(m_names, this));
    completer()->setFilterMode(Qt::MatchContains);
    connect(this, &QLineEdit::textEdited, this, &LockField::offerNames);
}

void LockField::offerNames(const QString& typed)
{
    m_offered.clear();
    const QByteArrayList names = m_source ? m_source(typed.toUtf8()) : QByteArrayList();
    for (const QByteArray& offered : names)
        m_offered.insert(lockscope::displayText(offered), offered);

    QStringList shown = m_offered.keys();
    shown.sort();
    m_names->setStringList(shown);
}

} // namespace lockscope
