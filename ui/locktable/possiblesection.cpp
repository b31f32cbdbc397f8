// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/possiblesection.h"

#include "common/style/characterwidth.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/separatorline.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "locktable/possiblemodel.h"
#include "table/possiblelist.h"

#include <QAction>
#include <QBoxLayout>
#include <QHeaderView>
#include <QScrollBar>
#include <QTableView>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

PossibleSection::PossibleSection(const Clock& clock, QWidget* parent)
    : QWidget(parent)
    , m_clock(clock)
    , m_fold(new QToolButton(this))
    , m_summary(new ElidedLabel(this))
    , m_rows(new QTableView(this))
    , m_model(new PossibleModel(clock, this))
{
    setObjectName(QStringLiteral("possibleSection"));
    setUpRows();
    setUpFold(m_fold, {}, m_rows);
    m_fold->setToolTip(tr("Keys that may be either locks or data. They raise no alerts."));
    m_summary->setForegroundRole(QPalette::PlaceholderText);

    auto* heading = spacedLayout<QHBoxLayout>(controlSpacing);
    heading->setContentsMargins(tightMargin, 0, paneMargin, 0);
    addParts(heading, { m_fold, { m_summary, 1 } });
    addParts(flushLayout<QVBoxLayout>(this, 0), { separatorLine(this), heading, { m_rows, 1 } });

    connect(m_fold, &QToolButton::toggled, this, &PossibleSection::refresh);
    connect(m_fold, &QToolButton::toggled, this, &PossibleSection::unfoldedChanged);
    m_tick.setInterval(1s);
    connect(&m_tick, &QTimer::timeout, this, &PossibleSection::refresh);
    refresh();
}

void PossibleSection::setUpRows()
{
    m_rows->setAccessibleName(tr("Possible locks"));
    m_rows->setModel(m_model);
    setUpTable(m_rows);
    m_rows->setFrameShape(QFrame::NoFrame);
    m_rows->setSelectionMode(QAbstractItemView::SingleSelection);
    m_rows->horizontalHeader()->setStretchLastSection(true);
    m_rows->setMinimumHeight(10 * fontMetrics().height()); // the header and about five rows

    const int character = characterWidth(fontMetrics());
    m_rows->setColumnWidth(PossibleModel::Key, 36 * character);
    for (const int column : { PossibleModel::Database, PossibleModel::Ttl, PossibleModel::Idle })
        m_rows->setColumnWidth(column, 17 * character);
    fitColumnsToText(m_rows, { PossibleModel::Key, PossibleModel::Doubt });

    m_rows->setContextMenuPolicy(Qt::ActionsContextMenu);
    addRowAction(tr("Show details"), std::nullopt);
    addRowAction(tr("Mark as a lock"), KeyMark::Lock);
    addRowAction(tr("Mark as not a lock"), KeyMark::None);
    connect(m_rows, &QAbstractItemView::activated, m_rows->actions().constFirst(), &QAction::trigger);
}

/// Without a mark, the action opens the key.
void PossibleSection::addRowAction(const QString& text, std::optional<KeyMark> mark)
{
    m_rows->addAction(text, this, [this, mark] {
        const std::optional<PossibleLock> key = currentKey();
        if (key && mark)
            Q_EMIT keyMarked(key->database, key->key, *mark);
        else if (key)
            Q_EMIT keyOpened(key->database, key->key);
    });
}

std::optional<PossibleLock> PossibleSection::currentKey() const
{
    const QModelIndex current = m_rows->currentIndex();
    return current.isValid() ? std::optional(m_model->keys().at(current.row())) : std::nullopt;
}

void PossibleSection::setPossibleLocks(const QList<PossibleLock>& sample, quint64 total, bool hasSeveralDatabases)
{
    m_rows->setColumnHidden(PossibleModel::Database, !hasSeveralDatabases);
    const bool isNewCount = total != m_total || sample.size() != m_sample.size();
    m_sample = sample;
    m_total = total;
    // Other changes wait for the next tick, because the table reports many each second.
    if (isNewCount)
        refresh();
}

void PossibleSection::setFilter(const LockFilter& filter)
{
    m_filter = filter;
    refresh();
}

bool PossibleSection::isUnfolded() const { return m_fold->isChecked(); }

/// Keeps the current key and the scroll position.
void PossibleSection::showRows()
{
    const std::optional<PossibleLock> current = currentKey();
    const int scrolled = m_rows->verticalScrollBar()->value();
    m_model->setKeys(filteredPossibleLocks(m_sample, m_filter, m_clock.now()));

    const QList<PossibleLock>& keys = m_model->keys();
    const auto same = std::ranges::find_if(keys, [&current](const PossibleLock& key) {
        return current && key.database == current->database && key.key == current->key;
    });
    if (same != keys.end() && !m_rows->currentIndex().isValid())
        m_rows->setCurrentIndex(m_model->index(int(same - keys.begin()), 0));
    m_rows->verticalScrollBar()->setValue(scrolled);
    m_rows->viewport()->update();
}

void PossibleSection::refresh()
{
    setHidden(m_sample.isEmpty());
    if (m_sample.isEmpty())
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start();
    m_fold->setText(tr("%Ln possible locks", "keys", int(m_total)));

    if (isUnfolded()) {
        showRows();
        const qsizetype shown = m_model->keys().size();
        m_summary->setText(quint64(shown) < m_total ? tr("%Ln shown", "keys", int(shown)) : QString());
        return;
    }

    QStringList lines;
    for (const QList<PossibleLock> keys = likeliestPossibleLocks(m_sample, m_filter, m_clock.now());
         const PossibleLock& key : keys)
        lines += possibleLockLine(key, m_clock.now());
    m_summary->setText(lines.join(QStringLiteral(" \u00b7 ")));
}

} // namespace lockscope
