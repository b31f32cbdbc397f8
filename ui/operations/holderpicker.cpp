// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/holderpicker.h"

#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "operations/release/releasereview.h"
#include "reports/membertext.h"

#include <QCheckBox>
#include <QListWidget>
#include <QSet>
#include <QSignalBlocker>

#include <algorithm>
#include <utility>

namespace lockscope {

HolderPicker::HolderPicker(QWidget* parent)
    : QWidget(parent)
    , m_all(new QCheckBox(this))
    , m_list(new QListWidget(this))
{
    m_all->setAccessibleName(tr("Select all holders"));
    m_list->setAccessibleName(tr("Holders"));
    m_list->setTextElideMode(Qt::ElideMiddle);
    markShortened(m_list);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    addParts(flushLayout<QVBoxLayout>(this), { m_all, m_list });
    connect(m_list, &QListWidget::itemChanged, this, [this] { Q_EMIT selectionChanged(checkedTokens()); });
    connect(m_all, &QCheckBox::clicked, this,
        [this] { Q_EMIT selectionChanged(checkedTokens() == m_tokens ? QByteArrayList() : m_tokens); });
}

QByteArrayList HolderPicker::checkedTokens() const
{
    QByteArrayList tokens;
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->checkState() == Qt::Checked)
            tokens.append(m_tokens.at(row));
    }
    return tokens;
}

void HolderPicker::rebuild(const LockInspection& lock)
{
    constexpr int longestToken = 80;
    m_list->clear();
    for (const QByteArray& token : std::as_const(m_tokens)) {
        const QString owner = ownerText(FamilyRegistry::instance().ownerHints(lock.family, token));
        auto* item = new QListWidgetItem(tokenText(token, longestToken), m_list);
        item->setCheckState(Qt::Unchecked);
        item->setToolTip(
            plainTip(QStringList { displayText(token), tr("fingerprint %1").arg(tokenFingerprint(token)), owner }
                         .join(QLatin1Char('\n'))
                         .trimmed()));
    }
}

void HolderPicker::setHolders(const LockInspection& lock, const QByteArrayList& selected)
{
    const QSignalBlocker quiet(m_list);
    QByteArrayList tokens = holderTokens(lock.holders);
    // Renewals reorder the holders of a sorted set. A row must not move while the operator aims at it.
    std::sort(tokens.begin(), tokens.end());
    const bool isNew = std::exchange(m_members, nullptr) || tokens != m_tokens;
    if (isNew) {
        m_tokens = tokens;
        rebuild(lock);
    }
    fitList();
    const QSet<QByteArray> checked(selected.begin(), selected.end());
    for (int row = 0; row < m_list->count(); ++row)
        m_list->item(row)->setCheckState(checked.contains(m_tokens.at(row)) ? Qt::Checked : Qt::Unchecked);
    const QByteArrayList shown = checkedTokens();
    if (isNew && !shown.isEmpty())
        m_list->scrollToItem(m_list->item(int(m_tokens.indexOf(shown.first()))));
    showCount(std::max<quint64>(lock.holderCount, lock.holders.size()));
}

void HolderPicker::setMembers(const SharedMembers& members, const QByteArrayList& selected)
{
    const QSignalBlocker quiet(m_list);
    if (std::exchange(m_members, members) != members) {
        m_tokens = members->names();
        m_list->clear();
        for (const QStringList texts = memberTexts(*members); const QString& text : texts)
            (new QListWidgetItem(text, m_list))->setToolTip(plainTip(text));
    }
    fitList();
    const QList<bool> isSelected = members->selectedBy(selected);
    for (int row = 0; row < m_list->count(); ++row)
        m_list->item(row)->setCheckState(isSelected.at(row) ? Qt::Checked : Qt::Unchecked);
    showCount(members->size);
}

/// Called every time, because a change of theme or font changes the row height.
void HolderPicker::fitList()
{
    constexpr int mostRows = 5;
    m_list->setFixedHeight(
        m_list->sizeHintForRow(0) * std::min(m_list->count(), mostRows) + 2 * m_list->frameWidth() + 2);
}

void HolderPicker::showCount(quint64 total)
{
    const QByteArrayList shown = checkedTokens();
    m_all->setText(tr("%1 of %2 selected").arg(shown.size()).arg(total));
    if (shown.isEmpty())
        m_all->setCheckState(Qt::Unchecked);
    else
        m_all->setCheckState(shown == m_tokens ? Qt::Checked : Qt::PartiallyChecked);
}

} // namespace lockscope
