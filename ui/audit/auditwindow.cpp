// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditwindow.h"

#include "audit/auditdetails.h"
#include "audit/auditlabels.h"
#include "audit/auditmodel.h"
#include "audit/batchrestoredialog.h"
#include "audit/restoredialog.h"
#include "base/async/singleshot.h"
#include "base/text/plural.h"
#include "common/sentacts.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/characterwidth.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/shortening.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "deployment/deployment.h"

#include <QComboBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSplitter>
#include <QTableView>
#include <QTimer>

namespace lockscope {

namespace {

constexpr int sideBySideWidth = 900; // in a narrower page, the entry is below the list
constexpr std::chrono::milliseconds searchPause { 250 };
constexpr qint64 hourMs = 3'600'000;

struct AuditColumnWidth {
    AuditColumn id;
    int characters;
    int growth = 0; ///< percent of the page's width beyond compactAuditCharacters
};

constexpr int compactAuditCharacters = 200;
constexpr AuditColumnWidth auditColumnWidths[] = {
    { AuditColumn::Time, 24 },
    { AuditColumn::Who, 14, 4 },
    { AuditColumn::Action, 15, 4 },
    { AuditColumn::Key, 24, 26 },
    { AuditColumn::Token, 13 },
    { AuditColumn::Outcome, 21, 8 },
    { AuditColumn::Reason, 24, 24 },
    { AuditColumn::Server, 10 },
};

/// Applies only the difference, which preserves the widths that the user has dragged.
void growAuditColumns(QTableView& view, int oldPageWidth, int pageWidth)
{
    const int compactWidth = compactAuditCharacters * characterWidth(view.fontMetrics());
    for (const AuditColumnWidth& column : auditColumnWidths) {
        const auto extraAt = [&](int width) { return std::max(width - compactWidth, 0) * column.growth / 100; };
        if (const int change = extraAt(pageWidth) - extraAt(oldPageWidth); change != 0)
            view.setColumnWidth(int(column.id), view.columnWidth(int(column.id)) + change);
    }
}

} // namespace

AuditWindow::AuditWindow(const Session& session, const QString& auditFile, QWidget* parent)
    : QWidget(parent)
    , m_book(auditFile)
    , m_session(session)
    , m_model(new AuditModel(m_book, this))
    , m_view(new QTableView(this))
    , m_details(new AuditDetails(this))
    , m_message(new MessageStrip(this))
    , m_splitter(new QSplitter(this))
    , m_text(new QLineEdit(this))
    , m_scope(new QComboBox(this))
    , m_action(new QComboBox(this))
    , m_outcome(new QComboBox(this))
    , m_since(new QComboBox(this))
    , m_typing(new QTimer(this))
    , m_empty(new QLabel(m_view->viewport()))
    , m_count(new QLabel(this))
    , m_verify(new QPushButton(tr("Verif&y the chain"), this))
    , m_export(new QPushButton(tr("&Export…"), this))
    , m_restore(new QPushButton(tr("&Restore…"), this))
    , m_reload(new QPushButton(tr("Rel&oad"), this))
    , m_toggleBatch(new QPushButton(this))
{
    build();
    wire();
    applyFilters();
    m_view->setFocus();
}

void AuditWindow::build()
{
    setAccessibleName(tr("Audit log"));
    buildView();
    m_message->setClosable(true);
    m_splitter->addWidget(m_view);
    m_splitter->addWidget(m_details);
    m_details->hide();
    m_splitter->setChildrenCollapsible(false);
    // The buttons are above the list, because messages cover the bottom of the page.
    orderTabs(addParts(new QVBoxLayout(this), { buildFilters(), buildButtons(), m_message, { m_splitter, 1 } }));
}

// Other programs write to the log while the page is hidden.
void AuditWindow::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (!event->spontaneous() && !m_model->isLoading())
        reload();
}

void AuditWindow::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    growAuditColumns(*m_view, std::exchange(m_fittedWidth, width()), width());

    const Qt::Orientation orientation = width() < sideBySideWidth ? Qt::Vertical : Qt::Horizontal;
    if (orientation == m_splitter->orientation() && event->oldSize().isValid())
        return;
    m_splitter->setOrientation(orientation);
    // The splitter scales these sizes to the room that it has.
    m_splitter->setSizes({ orientation == Qt::Horizontal ? 3000 : 1500, 1000 });
}

void AuditWindow::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Cancel))
        close(); // returns to the Locks page
    else
        QWidget::keyPressEvent(event);
}

QWidget* AuditWindow::buildFilters()
{
    m_text->setPlaceholderText(tr("Key, reason, ticket, user, host or server"));
    addClearButton(m_text);
    m_text->setAccessibleName(tr("Filter"));
    m_scope->setObjectName(QStringLiteral("auditScope"));
    m_scope->setAccessibleName(tr("Servers"));
    m_scope->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_scope->addItems({ tr("This deployment"), tr("All servers") });
    m_scope->hide(); // until there is a deployment
    m_action->addItem(tr("All actions"));
    for (const QString& name : auditActionNames())
        m_action->addItem(auditActionTitle(name), name);
    m_action->setAccessibleName(tr("Action"));
    m_outcome->addItem(tr("All outcomes"));
    for (const QString& name : auditOutcomeNames())
        m_outcome->addItem(auditOutcomeTitle(name), name);
    m_outcome->setAccessibleName(tr("Outcome"));
    m_since->addItem(tr("Any time"), qint64(0));
    m_since->addItem(tr("Last hour"), hourMs);
    m_since->addItem(tr("Last 24 hours"), 24 * hourMs);
    m_since->addItem(tr("Last 7 days"), 7 * 24 * hourMs);
    m_since->addItem(tr("Last 30 days"), 30 * 24 * hourMs);
    m_since->setAccessibleName(tr("Time"));
    auto* box = new QWidget(this);
    auto* layout = flushLayout<QHBoxLayout>(box);
    layout->addWidget(m_text, 1);
    for (QComboBox* combo : { m_action, m_outcome, m_since })
        layout->addWidget(combo);
    return box;
}

QWidget* AuditWindow::buildButtons()
{
    auto* box = new QWidget(this);
    auto* layout = flushLayout<QHBoxLayout>(box);
    m_verify->setToolTip(tr("Check whether any entries were changed, removed, reordered or inserted"));
    m_restore->setObjectName(QStringLiteral("restoreEntry"));
    m_toggleBatch->setObjectName(QStringLiteral("toggleBatch"));
    m_count->setForegroundRole(QPalette::PlaceholderText);
    for (QPushButton* button : { m_verify, m_export, m_restore, m_reload, m_toggleBatch }) {
        button->setAutoDefault(false);
        layout->addWidget(button);
    }
    addParts(layout, { boxStretch(), m_scope, m_count });
    return box;
}

void AuditWindow::buildView()
{
    m_view->setModel(m_model);
    m_view->setAccessibleName(tr("Entries"));
    setUpTable(m_view);
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    QHeaderView* header = m_view->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    const int character = characterWidth(m_view->fontMetrics());
    for (const AuditColumnWidth& column : auditColumnWidths)
        header->resizeSection(int(column.id), character * column.characters);
    header->setStretchLastSection(true);
    fitColumnsToText(
        m_view, { int(AuditColumn::Who), int(AuditColumn::Key), int(AuditColumn::Reason), int(AuditColumn::Server) });
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setWordWrap(true);
    (new QVBoxLayout(m_view->viewport()))->addWidget(m_empty);
}

void AuditWindow::wire()
{
    connect(m_text, &QLineEdit::textChanged, m_typing, qOverload<>(&QTimer::start));
    setUpSingleShot(*m_typing, searchPause, this, &AuditWindow::applyFilters);
    for (QComboBox* combo : { m_scope, m_action, m_outcome, m_since })
        connect(combo, &QComboBox::currentIndexChanged, this, &AuditWindow::applyFilters);
    connect(m_model, &AuditModel::loadingChanged, this, &AuditWindow::updateState);
    connect(m_model, &AuditModel::rowsInserted, this, &AuditWindow::selectWanted);
    connect(m_model, &AuditModel::modelReset, this, &AuditWindow::updateSelection);
    connect(m_model, &AuditModel::failed, this, [this](const Error& error) { m_message->showError(error); });
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &AuditWindow::updateSelection);
    connect(&m_session.trace().nextHolders(), &NextHolders::changed, this, &AuditWindow::updateSelection);
    connect(m_verify, &QPushButton::clicked, this, &AuditWindow::verify);
    connect(m_export, &QPushButton::clicked, this, &AuditWindow::chooseExport);
    connect(m_restore, &QPushButton::clicked, this, &AuditWindow::openRestore);
    connect(m_toggleBatch, &QPushButton::clicked, this, &AuditWindow::toggleBatch);
    connect(m_view, &QTableView::activated, this, [this] {
        if (m_batch == 0)
            toggleBatch();
    });
    connect(m_reload, &QPushButton::clicked, this, &AuditWindow::reload);
    connect(&m_session, &Session::deploymentChanged, this, &AuditWindow::followDeployment);
    connect(&m_session, &Session::statusChanged, this, &AuditWindow::followNodes);
    // Also of a restore whose dialog was closed meanwhile.
    connect(&m_session.sentActs(), &SentActs::changed, this, [this] {
        if (m_session.sentActs().keys().isEmpty())
            reload();
    });
    followDeployment();
}

void AuditWindow::followDeployment()
{
    if (m_restoreDialog)
        m_restoreDialog->reject();
    if (const Deployment* deployment = m_session.deployment())
        connect(deployment, &Deployment::writeAccessChanged, this, &AuditWindow::updateSelection);
    updateSelection();
}

void AuditWindow::setServers(const QList<ConnectionSpec>& masters)
{
    m_nodes.clear();
    m_hasMovingMasters = false;
    for (const ConnectionSpec& master : masters) {
        for (const Endpoint& endpoint : master.endpoints)
            m_nodes += endpoint.text();
        if (master.topology == Topology::Sentinel || master.topology == Topology::Cluster)
            m_hasMovingMasters = true;
    }
    m_scope->setItemText(0, m_hasMovingMasters ? tr("This environment") : tr("This deployment"));
    m_scope->setToolTip(m_hasMovingMasters ? tr("An action may have been logged under a former master, so entries from "
                                                "all servers in this environment are shown.")
                                           : QString());
    m_scope->setCurrentIndex(0);
    m_scope->setHidden(m_nodes.isEmpty());
    applyFilters();
    followNodes();
}

void AuditWindow::followNodes()
{
    const qsizetype known = m_nodes.size();
    for (const NodeStatus& node : m_session.status().nodes) {
        if (!node.name.isEmpty() && !m_nodes.contains(node.name))
            m_nodes += node.name;
    }
    if (m_nodes.size() == known)
        return;
    m_scope->show();
    if (m_wantedId > 0)
        applyFilters();
    else
        reload();
}

bool AuditWindow::hasSelectedEntry() const { return m_view->selectionModel()->hasSelection(); }

void AuditWindow::restoreSelected()
{
    if (m_restore->isEnabled())
        openRestore();
    else
        m_message->showMessage(Tone::Info, m_restore->toolTip());
}

RestoreDialog* AuditWindow::restoreDialog() const { return m_restoreDialog; }

void AuditWindow::reload()
{
    const AuditEntry* current = m_model->entryAt(m_view->currentIndex().row());
    m_wantedId = current ? current->id : 0;
    applyFilters();
}

AuditQuery AuditWindow::queryNow() const
{
    AuditQuery query;
    query.batch = m_batch;
    query.text = m_text->text().trimmed();
    query.action = m_action->currentData().toString();
    query.outcome = m_outcome->currentData().toString();
    if (m_scope->currentIndex() == 0) {
        query.nodes = m_nodes;
        if (m_hasMovingMasters && m_session.deployment())
            query.orEnvironment = m_session.deployment()->writeAccess().environment;
    }
    const qint64 since = m_since->currentData().toLongLong();
    if (since > 0)
        query.sinceMs = SystemClock::instance().wallNow().toMSecsSinceEpoch() - since;
    return query;
}

void AuditWindow::applyFilters()
{
    AuditQuery query = queryNow();
    // These filters can match some entries of a batch and not others.
    query.foldsBatches = m_batch == 0 && query.text.isEmpty() && query.outcome.isEmpty();
    m_model->setQuery(query);
    updateState();
}

void AuditWindow::selectWanted()
{
    const int row = m_wantedId > 0 ? m_model->rowOf(m_wantedId) : -1;
    if (row < 0)
        return;
    m_wantedId = 0;
    m_view->selectRow(row);
    m_view->scrollTo(m_model->index(row, 0));
}

void AuditWindow::updateState()
{
    const bool isEmpty = m_model->rowCount() == 0;
    const bool isFiltered = !m_text->text().isEmpty() || m_action->currentIndex() > 0 || m_outcome->currentIndex() > 0
        || m_since->currentIndex() > 0;
    m_empty->setVisible(isEmpty);
    if (m_model->isLoading())
        m_empty->setText(tr("Reading…"));
    else if (isFiltered)
        m_empty->setText(tr("No entries match the filters."));
    else if (!m_model->query().nodes.isEmpty())
        m_empty->setText(tr("There are no entries for this deployment. Select “All servers” to see the whole log."));
    else
        m_empty->setText(tr("The audit log is empty. Force-releases, restores and requests to enable writes\nare "
                            "recorded here before any command is sent to the server."));
    m_count->setText(m_model->total() < 0 ? QString() : tr("%Ln entries", nullptr, int(m_model->total())));
    m_export->setEnabled(!isEmpty);
}

void AuditWindow::updateSelection()
{
    const AuditEntry* entry = m_model->entryAt(m_view->currentIndex().row());
    m_details->showEntry(entry, m_session.trace().nextHolders());
    m_details->setVisible(entry);

    const bool isBatch = entry && auditEntryCount(*entry) > 1;
    m_toggleBatch->setVisible(isBatch || m_batch != 0);
    m_toggleBatch->setText(m_batch != 0 ? tr("Show all entries") : tr("Show the batch's entries"));
    m_restore->setText(isBatch ? tr("&Restore batch…") : tr("&Restore…"));

    QString refusal = !entry ? tr("Select an entry first") : isBatch ? QString() : whyNoRestore(*entry);
    if (isBatch && entry->action == QLatin1StringView(auditaction::restore))
        refusal = tr("A restore cannot be undone. Release the locks again instead.");
    if (refusal.isEmpty() && !m_session.deployment())
        refusal = tr("Not connected");
    m_restore->setEnabled(refusal.isEmpty());
    m_restore->setToolTip(refusal.isEmpty() ? tr("Restore the lock if no other client holds it") : refusal);
}

void AuditWindow::verify()
{
    m_verify->setEnabled(false);
    m_message->showMessage(Tone::Info, tr("Checking every entry…"));
    m_book.verify([this](const Result<AuditVerdict>& verdict) { showVerdict(verdict); });
}

void AuditWindow::showVerdict(const Result<AuditVerdict>& verdict)
{
    m_verify->setEnabled(true);
    if (!verdict)
        return m_message->showError(verdict.error());
    if (verdict->whole)
        return m_message->showMessage(Tone::Positive,
            tr("The hash chain is intact (%Ln entries).", nullptr, int(verdict->entries)),
            verdict->rows == 0
                ? QString()
                : tr(
                    "The log has %1 rows. To detect truncation later, keep a copy of the last hash in a safe place: %2",
                    nullptr, pluralCount(verdict->rows))
                      .arg(verdict->rows)
                      .arg(QString::fromLatin1(verdict->head)));
    m_message->showMessage(Tone::Danger,
        verdict->badRow > 0 ? tr("The hash chain is broken at row %1.").arg(verdict->badRow)
                            : tr("The hash chain is broken."),
        tr("Problem: %1. The preceding %2 rows are intact. Preserve the file and find out who had access to it.",
            nullptr, pluralCount(verdict->rows))
            .arg(verdict->fault, QString::number(verdict->rows)));
}

void AuditWindow::chooseExport()
{
    QFileDialog* dialog
        = openSaveDialog(this, { tr("Export the audit log"), tr("CSV (*.csv);;JSON (*.json)"), QStringLiteral("csv") },
            [this](const QString& file) { exportTo(file); });
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString& filter) {
        dialog->setDefaultSuffix(
            filter.startsWith(QLatin1StringView("JSON")) ? QStringLiteral("json") : QStringLiteral("csv"));
    });
}

void AuditWindow::exportTo(const QString& file)
{
    m_book.exportTo(file, queryNow(), [this, file](const Result<qint64>& written) {
        if (written)
            m_message->showMessage(Tone::Positive, tr("Exported %Ln entries.", nullptr, int(*written)), file);
        else
            m_message->showError(written.error());
    });
}

void AuditWindow::toggleBatch()
{
    const AuditEntry* entry = m_model->entryAt(m_view->currentIndex().row());
    if (m_batch == 0 && (!entry || auditEntryCount(*entry) == 1))
        return;
    m_batch = m_batch == 0 ? entry->batch : 0;
    m_view->setFocus();
    applyFilters();
}

void AuditWindow::undoBatch(qint64 batch)
{
    AuditQuery query;
    query.batch = batch;
    m_book.entries(query, [this](const Result<QList<AuditEntry>>& entries) {
        if (!entries)
            return m_message->showError(entries.error());
        if (entries->isEmpty() || !m_session.deployment() || findChild<BatchRestoreDialog*>())
            return;

        const QList<RestorableLock> locks = restorableLocks(*entries);
        if (locks.isEmpty())
            return m_message->showMessage(
                Tone::Info, tr("No lock of this batch can be restored."), whyNoRestore(entries->constFirst()));
        deletedOnClose(new BatchRestoreDialog(m_session, locks, this))->open();
    });
}

void AuditWindow::openRestore()
{
    const AuditEntry* entry = m_model->entryAt(m_view->currentIndex().row());
    if (!entry || !m_session.deployment())
        return;
    if (auditEntryCount(*entry) > 1)
        return undoBatch(entry->batch);
    m_restoreDialog = deletedOnClose(new RestoreDialog(m_session, *entry, this));
    m_restoreDialog->setModal(true);
    m_restoreDialog->show();
}

} // namespace lockscope
