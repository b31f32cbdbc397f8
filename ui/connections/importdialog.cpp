// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/importdialog.h"

#include "base/async/workerpool.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "connections/secretstore.h"
#include "connections/wrappingdelegate.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr QSize importDialogSize { 900, 520 };
constexpr QSize smallestSize { 760, 360 };
enum ImportColumn { NameColumn, ImportStateColumn, EnvironmentColumn, ServerColumn, NotesColumn };

struct ImportRead {
    QString path;
    SavedConnections book {};
    Result<ConnectionImport> import {};
    QSet<QStringList> savedUris {};
};

void readImport(ImportRead& job)
{
    job.import = readConnectionExport(job.path);
    for (const SavedConnection& saved : std::as_const(job.book.connections))
        job.savedUris += saved.uris();
}

} // namespace

bool isLargeConnectionFile(const QString& path)
{
    constexpr qint64 mostForegroundBytes = 16LL * 1024; // about 50 connections
    return QFileInfo(path).size() > mostForegroundBytes;
}

ImportDialog::ImportDialog(const QString& file, const SavedConnections& book, SecretStore& secrets, QWidget* parent)
    : QDialog(parent)
    , m_secrets(secrets)
    , m_message(new MessageStrip(this))
    , m_list(new QTreeWidget(this))
    , m_withPasswords(
          new QCheckBox(tr("Store imported &passwords in the system keychain (otherwise they are discarded)"), this))
{
    setWindowTitle(tr("Import connections"));
    m_list->setHeaderLabels({ tr("Name"), tr("Status"), tr("Environment"), tr("Server"), tr("Notes") });
    m_list->setRootIsDecorated(false);
    m_list->setAccessibleName(tr("Exported connections"));
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->setItemDelegate(new WrappingDelegate(m_list));
    for (const ImportColumn column : { ServerColumn, NotesColumn })
        m_list->header()->setSectionResizeMode(column, QHeaderView::Stretch);
    m_list->header()->resizeSection(NameColumn, 190);
    m_list->header()->resizeSection(ImportStateColumn, 110);
    m_list->header()->resizeSection(EnvironmentColumn, 130);
    auto* buttons = new QDialogButtonBox(this);
    m_take = buttons->addButton(tr("&Import"), QDialogButtonBox::AcceptRole);
    m_take->setDefault(true);
    buttons->addButton(QDialogButtonBox::Cancel);
    addParts(new QVBoxLayout(this), { m_message, { m_list, 1 }, m_withPasswords, buttons });
    setMinimumSize(smallestSize);
    resize(fitToScreen(*this, importDialogSize));
    read(file, book);
    connect(m_list, &QTreeWidget::itemChanged, this, &ImportDialog::updateButton);
    connect(buttons, &QDialogButtonBox::accepted, this, &ImportDialog::take);
    connect(buttons, &QDialogButtonBox::rejected, this, &ImportDialog::reject);
    updateButton();
}

void ImportDialog::read(const QString& path, const SavedConnections& book)
{
    m_withPasswords->hide();
    ImportRead job { path, book };
    if (!isLargeConnectionFile(path)) {
        readImport(job);
        return showImport(std::move(job.import), job.savedUris);
    }

    m_message->showMessage(Tone::Info, tr("Reading the file…"));
    runInPool<ImportRead>(this, std::move(job), readImport, [this](ImportRead done) {
        showImport(std::move(done.import), done.savedUris);
        updateButton();
    });
}

void ImportDialog::showImport(Result<ConnectionImport> import, const QSet<QStringList>& savedUris)
{
    if (!import) {
        const bool isUnreadable = import.error().kind == ErrorKind::Unreadable;
        m_message->showMessage(Tone::Danger, isUnreadable ? tr("The file cannot be read.") : tr("Nothing to import."),
            import.error().detail);
        return;
    }
    m_import = std::move(*import);

    bool hasPasswords = false;
    bool hasEnvironments = false;
    for (int i = 0; i < m_import.connections.size(); ++i) {
        addRow(m_import.connections[i], savedUris, i);
        hasPasswords = hasPasswords || !m_import.connections[i].password.isEmpty();
        hasEnvironments = hasEnvironments || m_import.connections[i].connection.environment != Environment::Unspecified;
    }
    m_list->setColumnHidden(EnvironmentColumn, !hasEnvironments); // the remarks need the room
    m_message->showMessage(Tone::Info,
        tr("This file was exported from %1 and contains %Ln connections.", nullptr, int(m_import.connections.size()))
            .arg(m_import.program),
        hasPasswords ? tr("The file contains passwords in plain text. Delete it when you are done.") : QString());
    m_withPasswords->setVisible(hasPasswords);
    m_withPasswords->setChecked(hasPasswords);
}

void ImportDialog::addRow(const ImportedConnection& imported, const QSet<QStringList>& savedUris, int index)
{
    const SavedConnection& connection = imported.connection;
    const QStringList uris = connection.uris();
    const bool exists = imported.isUsable && savedUris.contains(uris);
    const QString notes = imported.notes.join(QLatin1Char('\n'));
    auto* item = new QTreeWidgetItem(
        { connection.group.isEmpty() ? connection.name : QString(connection.group + QLatin1Char('/') + connection.name),
            !imported.isUsable ? tr("not usable")
                : exists       ? tr("exists")
                               : tr("new"),
            environmentWord(connection.environment), uris.join(QLatin1Char(' ')), notes });
    item->setData(0, Qt::UserRole, index);
    for (int column = 0; column < item->columnCount(); ++column)
        item->setTextAlignment(column, Qt::AlignLeading | Qt::AlignTop);
    item->setToolTip(ServerColumn, plainTip(item->text(ServerColumn)));
    item->setToolTip(NotesColumn, plainTip(imported.notes.join(QLatin1Char('\n'))));
    item->setForeground(ImportStateColumn,
        currentColors().tone(!imported.isUsable ? Tone::Danger
                : exists                        ? Tone::Neutral
                                                : Tone::Positive));
    item->setCheckState(0, imported.isUsable && !exists ? Qt::Checked : Qt::Unchecked);
    if (!imported.isUsable)
        item->setFlags(Qt::ItemIsSelectable);
    m_list->addTopLevelItem(item); // last, because the view reacts to every change of a row that it has
}

void ImportDialog::updateButton()
{
    int count = 0;
    for (int i = 0; i < m_list->topLevelItemCount(); ++i)
        count += m_list->topLevelItem(i)->checkState(0) == Qt::Checked ? 1 : 0;
    m_take->setEnabled(count > 0);
    m_take->setText(count > 0 ? tr("&Import %Ln connections", nullptr, count) : tr("&Import"));
}

void ImportDialog::take()
{
    QList<SavedConnection> connections;
    m_pending.clear();
    bool hasDropped = false;
    for (int i = 0; i < m_list->topLevelItemCount(); ++i) {
        const QTreeWidgetItem* item = m_list->topLevelItem(i);
        if (item->checkState(0) != Qt::Checked)
            continue;
        const ImportedConnection& imported = m_import.connections[item->data(0, Qt::UserRole).toInt()];
        connections.append(imported.connection);
        const bool keeps = m_withPasswords->isChecked() && !imported.password.isEmpty();
        m_pending.append(keeps ? imported.password : Secret());
        m_pending.append(keeps ? imported.sentinelPassword : Secret());
        hasDropped = hasDropped || (!imported.password.isEmpty() && !keeps);
    }
    if (hasDropped)
        m_note = tr("The passwords were discarded. Lockscope will ask for them when you connect.");
    m_take->setEnabled(false);
    keepNext(connections, 0);
}

// One after the other: some secret services ask the operator to unlock them at the first.
void ImportDialog::keepNext(QList<SavedConnection> connections, int index)
{
    while (index < m_pending.size() && m_pending[index].isEmpty())
        ++index;
    if (index == m_pending.size()) {
        m_pending.clear();
        m_import.connections.clear();
        accept();
        Q_EMIT imported(connections, m_note);
        return;
    }
    const bool isOfSentinels = index % 2 == 1;
    m_kept.append(isOfSentinels ? connections[index / 2].sentinelSecretId() : connections[index / 2].id);
    m_secrets.write(m_kept.constLast(), m_pending[index], this,
        [this, connections, index, isOfSentinels](const Status& status) mutable {
            if (m_pending.isEmpty())
                return; // given up meanwhile
            if (status && isOfSentinels)
                connections[index / 2].hasSentinelPassword = true;
            else if (status)
                connections[index / 2].passwordSource = PasswordSource::Keychain;
            else
                m_note = tr("The passwords were discarded (%1). Lockscope will ask for them when you connect.")
                             .arg(status.error().detail);
            keepNext(connections, index + 1);
        });
}

void ImportDialog::reject()
{
    m_pending.clear();
    for (const QString& id : std::exchange(m_kept, {}))
        forgetSecret(m_secrets, id);
    QDialog::reject();
}

} // namespace lockscope
