// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/batchrestoredialog.h"

#include "audit/auditlabels.h"
#include "common/sentacts.h"
#include "common/session.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "operations/model/restorable.h"
#include "operations/typedconfirmation.h"

#include <QFormLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr QSize batchRestoreSize { 720, 480 };

/// Only the rows on screen are measured, because a batch can have thousands.
void fitRestoreRowsToStates(QTableView& list)
{
    const QAbstractItemModel* model = list.model();
    if (!model)
        return;

    const QFontMetrics metrics = list.fontMetrics();
    const int oneLine = list.verticalHeader()->defaultSectionSize();
    const int iconAndMargins = 4 * metrics.height();
    const QRect room(0, 0, std::max(list.columnWidth(RestoreListModel::State) - iconAndMargins, iconAndMargins), 1);
    for (int row = std::max(list.rowAt(0), 0);
         row < model->rowCount() && list.rowViewportPosition(row) < list.viewport()->height(); ++row) {
        const QString state = model->index(row, RestoreListModel::State).data().toString();
        const int furtherLines = metrics.boundingRect(room, Qt::TextWordWrap, state).height() - metrics.height();
        list.setRowHeight(row, oneLine + std::max(furtherLines, 0));
    }
}

/// A state can be several sentences, with the reason why a lock is not restored.
void wrapRestoreStates(QTableView* list)
{
    list->setWordWrap(true);
    auto* pending = new QTimer(list);
    pending->setSingleShot(true);
    QObject::connect(pending, &QTimer::timeout, list, [list] { fitRestoreRowsToStates(*list); });

    const auto fitSoon = [pending] { pending->start(0); };
    QObject::connect(list->model(), &QAbstractItemModel::dataChanged, pending, fitSoon);
    QObject::connect(list->horizontalHeader(), &QHeaderView::sectionResized, pending, fitSoon);
    QObject::connect(list->verticalScrollBar(), &QScrollBar::valueChanged, pending, fitSoon);
    QObject::connect(list->verticalScrollBar(), &QScrollBar::rangeChanged, pending, fitSoon);
}

} // namespace

BatchRestoreDialog::BatchRestoreDialog(const Session& session, const QList<RestorableLock>& locks, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_session(session)
    , m_batch(*session.deployment(), locks)
    , m_model(m_batch)
    , m_list(new QTableView(this))
    , m_unconfirmed(new MessageStrip(this))
    , m_laterHolders(new MessageStrip(this))
    , m_message(new MessageStrip(this))
    , m_reason(new QLineEdit(this))
    , m_obstacle(textLabel({}, this))
    , m_progress(new QProgressBar(this))
    , m_stop(new QPushButton(tr("S&top"), this))
    , m_restore(new QPushButton(this))
    , m_close(new QPushButton(this))
{
    build();
    connect(m_reason, &QLineEdit::textChanged, this, &BatchRestoreDialog::refresh);
    connect(m_restore, &QPushButton::clicked, this, [this] {
        setFocus(); // otherwise the focus moves on to a button that a repeated key press would click
        m_batch.send(m_reason->text());
    });
    connect(m_stop, &QPushButton::clicked, &m_batch, &RestoreBatch::stop);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(&session, &Session::statusChanged, this, &BatchRestoreDialog::refresh);
    connect(&session, &Session::deploymentChanged, this, [this] {
        m_batch.stop();
        EnterSafeDialog::done(Rejected);
    });

    SentActs* acts = &session.sentActs();
    connect(&m_batch, &RestoreBatch::restored, acts, &SentActs::restored);
    connect(&m_batch, &RestoreBatch::changed, acts, [this, acts] { acts->set(this, m_batch.keysBeingRestored()); });
    connect(&m_batch, &RestoreBatch::finished, this, [this] {
        if (isFinished())
            m_close->setFocus();
        else
            suggestReason();
    });
    connect(&m_model, &RestoreListModel::dataChanged, this, [this] {
        showMessages();
        refresh();
    });
    m_batch.check();
}

void BatchRestoreDialog::buildList()
{
    m_list->setModel(&m_model);
    m_list->setAccessibleName(tr("Locks to restore"));
    setUpTable(m_list);
    QHeaderView* header = m_list->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->resizeSection(RestoreListModel::Key, batchRestoreSize.width() / 3);
    header->setStretchLastSection(true);
    markShortenedColumns(m_list, { RestoreListModel::Key });
    wrapRestoreStates(m_list);

    m_unconfirmed->setObjectName(QStringLiteral("unconfirmedReleases"));
    QPushButton* checkAll = m_unconfirmed->addButton(tr("Select &all"));
    checkAll->setAutoDefault(false);
    connect(checkAll, &QPushButton::clicked, &m_model, &RestoreListModel::checkAll);
}

void BatchRestoreDialog::build()
{
    setWindowTitle(tr("Restore %n locks", nullptr, m_model.rowCount()));
    buildList();
    m_laterHolders->setObjectName(QStringLiteral("laterHolders"));
    m_message->setObjectName(QStringLiteral("restoreSummary"));
    m_progress->setRange(0, m_model.rowCount());
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Progress"));
    m_stop->setAutoDefault(false);
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setPlaceholderText(tr("for example: the worker was still running"));
    m_restore->setObjectName(QStringLiteral("restoreAll"));
    m_restore->setAutoDefault(false);
    m_close->setDefault(true);
    markPrimary(m_restore);
    auto* form = new QFormLayout;
    form->addRow(tr("&Reason (required):"), m_reason);
    auto* buttons = addParts(new QHBoxLayout, { { m_obstacle, 1 }, m_stop, m_restore, m_close });
    QLabel* server = textLabel(tr("Server: %1").arg(m_session.serverTitle()), this);
    makeNote(server);
    auto* layout = addParts(new QVBoxLayout(this), { dialogHeading(windowTitle(), this), server });
    layout->addWidget(
        textLabel(tr("Restores each lock with its previous value and remaining TTL, unless another client has acquired "
                     "the lock. The original holders are not notified and may no longer be running."),
            this));
    addParts(layout, { { m_list, 1 }, m_unconfirmed, m_laterHolders, m_message, form, m_progress, buttons });
    m_reason->setFocus();
    resize(fitToScreen(*this, batchRestoreSize));
}

void BatchRestoreDialog::done(int result)
{
    m_batch.stop();
    if (m_batch.step() != RestoreBatch::Step::Sending)
        EnterSafeDialog::done(result);
}

void BatchRestoreDialog::keyPressEvent(QKeyEvent* event)
{
    if (isConfirmationKey(*event))
        m_restore->click();
    else
        EnterSafeDialog::keyPressEvent(event);
}

void BatchRestoreDialog::suggestReason()
{
    if (!m_reason->text().isEmpty() || m_reason->isModified())
        return;
    for (const RestoreItem& item : m_batch.items()) {
        if (item.result && !item.result->reason.isEmpty()) {
            m_reason->setText(undoReason(item.result->reason));
            m_reason->selectAll();
            return;
        }
    }
}

void BatchRestoreDialog::showMessages()
{
    const auto unconfirmed = std::ranges::count_if(
        m_batch.items(), [](const RestoreItem& item) { return item.lock.isUnconfirmed && item.canSend(); });
    if (unconfirmed > 0 && !m_batch.isBusy())
        m_unconfirmed->showMessage(
            Tone::Warning, tr("%n releases are unconfirmed.", nullptr, int(unconfirmed)), unconfirmedReleaseCaution());
    else
        m_unconfirmed->clear();

    if (std::ranges::any_of(m_batch.items(), &RestoreItem::isSkippedForLaterHolder) && !m_batch.isBusy())
        m_laterHolders->showMessage(Tone::Warning,
            tr("Locks that have had another holder since the release are skipped."),
            tr("To restore such a lock, select its entry in the audit log, and type the confirmation."));
    else
        m_laterHolders->clear();

    const bool isComplete = m_batch.count(RestoreOutcome::Restored) == m_batch.items().size();
    if (isFinished())
        m_message->showMessage(isComplete ? Tone::Positive : Tone::Warning, m_batch.summary());
    else
        m_message->clear();
}

QString BatchRestoreDialog::obstacle() const
{
    const Deployment* deployment = m_session.deployment();
    if (m_batch.isBusy())
        return tr("Waiting for the server's reply");
    if (!deployment || deployment->isReadOnly())
        return deployment && deployment->writeAccess().needsArming()
            ? tr("This production connection is read-only. Enable writes first.")
            : tr("This connection is read-only");
    if (m_batch.sendableCount() > 0)
        return {};
    return std::ranges::any_of(m_batch.items(), &RestoreItem::canSend) ? tr("Select the locks to restore")
                                                                       : tr("Nothing to restore");
}

void BatchRestoreDialog::refresh()
{
    const QString why = obstacle();
    const bool isSending = m_batch.step() == RestoreBatch::Step::Sending;
    const bool isSettled = isFinished() && std::ranges::none_of(m_batch.items(), &RestoreItem::canSend);

    if (!isSending)
        m_restore->setText(tr("Re&store %n locks", nullptr, int(m_batch.sendableCount())));
    m_restore->setEnabled(why.isEmpty() && !m_reason->text().trimmed().isEmpty());
    m_restore->setVisible(!isSettled);
    m_reason->setEnabled(!isSending && !isSettled);
    m_obstacle->setText(isSettled ? QString() : why);

    m_progress->setVisible(m_batch.isBusy());
    m_progress->setValue(m_model.rowCount() - int(m_batch.remainingCount()));
    m_stop->setVisible(isSending);
    m_close->setEnabled(!isSending);
    m_close->setText(isFinished() ? tr("&Close") : tr("&Cancel"));
}

} // namespace lockscope
