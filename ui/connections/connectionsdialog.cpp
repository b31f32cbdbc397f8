// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionsdialog.h"

#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/windowframe.h"
#include "connections/connectioneditor.h"
#include "connections/connectiontest.h"
#include "connections/connectiontree.h"
#include "connections/dialogspacing.h"
#include "connections/importdialog.h"
#include "connections/passwordwait.h"
#include "connections/secretstore.h"

#include <QApplication>
#include <QDateTime>
#include <QFileDialog>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTimer>

#include <memory>
#include <utility>

namespace lockscope {

namespace {

constexpr int smallestWidth = 800; // the servers are still to be read
constexpr std::chrono::milliseconds retryPause { 50 };
constexpr std::chrono::seconds longestWait { 5 };
constexpr qsizetype manyAddedConnections = 100; // writing more would delay input

struct BookAccess {
    SavedConnectionsFile file;
    SavedConnectionsFile::Change change {}; ///< empty: the file is only read
    std::optional<Result<SavedConnections>> book {}; ///< empty: another program has locked the file
};

void accessBook(BookAccess& access)
{
    if (access.change)
        access.book = access.file.tryUpdate(access.change);
    else
        access.book = access.file.load();
}

} // namespace

ConnectionsDialog::ConnectionsDialog(const SavedConnectionsFile& file, SecretStore& secrets, QWidget* parent)
    : QDialog(parent)
    , m_file(file)
    , m_secrets(secrets)
    , m_strip(new EnvironmentStrip(this))
    , m_search(new QLineEdit(this))
    , m_tree(new ConnectionTree(this))
    , m_fault(new MessageStrip(this))
    , m_notice(new MessageStrip(this))
    , m_wait(new PasswordWait(m_notice, this))
    , m_test(new ConnectionTest(this))
    , m_retry(new QTimer(this))
{
    setWindowTitle(tr("Saved connections"));
    build();
    wire();
    m_frame = new WindowFrame(this);
    m_frame->reserveRoom();
    m_strip->reserveRoom();
    setMinimumWidth(smallestWidth);
    resize(fitToScreen(*this, { 980, 620 }));
    updateButtons();
    change({}, [this](bool isRead) {
        if (isRead && m_tree->selectedIds().isEmpty() && !m_book.connections.isEmpty())
            m_tree->select(m_book.connections.constFirst().id);
    });
}

ConnectionsDialog::~ConnectionsDialog()
{
    // The worker finishes its change, so the passwords of those connections must stay.
    if (m_isInWorker)
        m_changes.removeFirst();
    for (const auto& [change, then] : std::exchange(m_changes, {})) {
        if (then)
            then(false);
    }
    forgetRemoved();
}

void ConnectionsDialog::build()
{
    m_search->setPlaceholderText(tr("Search names, groups, servers and notes"));
    addClearButton(m_search);
    m_search->setAccessibleName(tr("Search the connections"));
    m_search->addAction(themedIcon(QStringLiteral("search")), QLineEdit::LeadingPosition);
    m_search->installEventFilter(this);
    m_tree->installEventFilter(this);
    m_asideButton = m_fault->addButton(tr("B&ack up the file and start over"));
    m_notice->setClosable(true);
    m_undoButton = m_notice->addButton(tr("&Undo"));
    m_undoButton->hide();

    auto* middle = spacedLayout<QHBoxLayout>(roomBetween);
    addParts(middle, { { m_tree, 1 }, buildSide() });
    auto* body = spacedLayout<QVBoxLayout>(roomBetween);
    body->setContentsMargins(paneMargin, paneMargin, paneMargin, paneMargin);
    addParts(body, { m_fault, m_search, { middle, 2 }, { m_test, 1 }, m_notice, buildBottom() });
    addParts(flushLayout<QVBoxLayout>(this, 0), { m_strip, { body, 1 } });
}

QLayout* ConnectionsDialog::buildSide()
{
    auto* side = spacedLayout<QVBoxLayout>(roomBetween);
    const auto addButton = [this, side](const QString& text, auto slot) {
        auto* button = new QPushButton(text, this);
        button->setAutoDefault(false);
        side->addWidget(button);
        connect(button, &QPushButton::clicked, this, slot);
        return button;
    };
    addButton(tr("&New\u2026"), &ConnectionsDialog::add);
    m_edit = addButton(tr("&Edit\u2026"), &ConnectionsDialog::edit);
    m_duplicate = addButton(tr("Du&plicate"), &ConnectionsDialog::duplicate);
    m_delete = addButton(tr("&Delete"), &ConnectionsDialog::removeSelected);
    side->addSpacing(12);
    m_testButton = addButton(tr("&Test"), &ConnectionsDialog::test);
    side->addSpacing(12);
    addButton(tr("&Import\u2026"), &ConnectionsDialog::chooseImport);
    side->addStretch(1);
    return side;
}

QLayout* ConnectionsDialog::buildBottom()
{
    auto* bottom = spacedLayout<QHBoxLayout>(roomBetween);
    const auto addBottom = [this, bottom](const QString& text) {
        auto* button = new QPushButton(text, this);
        button->setAutoDefault(false);
        bottom->addWidget(button);
        return button;
    };
    connect(addBottom(tr("&Another server\u2026")), &QPushButton::clicked, this, &ConnectionsDialog::otherRequested);
    bottom->addStretch(1);
    m_open = addBottom(tr("&Connect"));
    m_open->setDefault(true);
    markPrimary(m_open);
    connect(addBottom(tr("Close")), &QPushButton::clicked, this, &QDialog::reject);
    return bottom;
}

void ConnectionsDialog::wire()
{
    connect(m_search, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_tree->setFilter(text);
        updateButtons();
    });
    connect(m_tree, &QTreeWidget::itemSelectionChanged, this, &ConnectionsDialog::updateButtons);
    connect(m_tree, &QTreeWidget::itemDoubleClicked, this, [this] { openSelected(); });
    connect(m_tree, &ConnectionTree::moveRequested, this, &ConnectionsDialog::move);
    connect(m_asideButton, &QPushButton::clicked, this, &ConnectionsDialog::setAside);
    connect(m_undoButton, &QPushButton::clicked, this, &ConnectionsDialog::undo);
    connect(m_notice, &MessageStrip::closed, this, &ConnectionsDialog::forgetRemoved);
    connect(this, &QDialog::finished, this, &ConnectionsDialog::forgetRemoved);
    // When we are deleted, the event loop, and with it the way to the secret service, may be gone.
    connect(qApp, &QGuiApplication::lastWindowClosed, this, &ConnectionsDialog::forgetRemoved);
    setUpSingleShot(*m_retry, this, &ConnectionsDialog::writeChanges);
    connect(m_open, &QPushButton::clicked, this, [this] { openSelected(); });
}

ConnectionEditor* ConnectionsDialog::editor() const { return m_editor; }

void ConnectionsDialog::reload() { change({}); }

void ConnectionsDialog::showBook(const Result<SavedConnections>& book)
{
    m_book = book ? *book : SavedConnections();
    {
        const QSignalBlocker quiet(m_tree); // updateButtons() visits every row, so it runs only once
        m_tree->setBook(m_book);
    }
    m_tree->setEmptyText(tr("No connections yet"),
        tr("Add a connection, or import connections from RedisInsight, RESP.app, Tiny RDM or Another Redis Desktop "
           "Manager. Passwords are stored only in the system keychain."));
    m_asideButton->setVisible(!book && book.error().kind == ErrorKind::Unreadable);
    if (!book)
        m_fault->showMessage(Tone::Danger, tr("The saved connections cannot be read."), book.error().detail);
    else
        showFaults();
    updateButtons();
}

void ConnectionsDialog::showFaults()
{
    if (m_book.faults.isEmpty() && m_book.doubts.isEmpty())
        m_fault->clear();
    else if (m_book.faults.isEmpty())
        m_fault->showMessage(Tone::Warning, tr("Some saved connection settings were not recognized."),
            m_book.doubts.join(QLatin1Char('\n')));
    else
        m_fault->showMessage(Tone::Warning,
            tr("%Ln connections could not be read and were left unchanged in the file.", nullptr,
                int(m_book.faults.size())),
            (m_book.faults + m_book.doubts).join(QLatin1Char('\n')));
}

void ConnectionsDialog::change(const Change& change, const Afterwards& then)
{
    m_changes.append({ change, then });
    if (!m_retry->isActive())
        writeChanges();
}

void ConnectionsDialog::writeChanges()
{
    if (m_changes.isEmpty() || m_isInWorker)
        return;

    BookAccess access { m_file, m_changes.constFirst().first };
    if (!m_addsMany && !isLargeConnectionFile(m_file.path())) {
        accessBook(access);
        return endAttempt(access.book);
    }
    m_isInWorker = true;
    runInPool<BookAccess>(this, std::move(access), accessBook, [this](const BookAccess& done) {
        m_isInWorker = false;
        endAttempt(done.book);
    });
}

void ConnectionsDialog::endAttempt(const std::optional<Result<SavedConnections>>& book)
{
    if (book)
        return endChange(*book);

    if (!m_waited.isValid()) {
        m_waited.start();
        m_undoButton->hide();
        m_notice->showMessage(
            Tone::Info, tr("Another program is updating the connections. Waiting to save your change…"));
    }
    if (!m_waited.hasExpired(std::chrono::milliseconds(longestWait).count()))
        return m_retry->start(retryPause);
    endChange(fail(ErrorKind::Storage, tr("The connections file is locked by another program.")));
}

void ConnectionsDialog::endChange(const Result<SavedConnections>& book)
{
    if (m_waited.isValid())
        m_notice->clear();
    m_waited.invalidate();

    const auto [change, then] = m_changes.takeFirst();
    m_addsMany = m_addsMany && !m_changes.isEmpty();
    if (!change) {
        showBook(book);
    } else if (book) {
        showBook(book);
        Q_EMIT saved();
    } else {
        m_undoButton->hide();
        m_notice->showMessage(Tone::Danger, tr("The change was not saved."), book.error().detail);
    }
    if (then)
        then(book.has_value());
    if (!m_retry->isActive())
        writeChanges();
}

const SavedConnection* ConnectionsDialog::current() const
{
    const QStringList ids = m_tree->selectedIds();
    return ids.size() == 1 ? m_book.byId(ids.first()) : nullptr;
}

void ConnectionsDialog::updateButtons()
{
    const SavedConnection* connection = current();
    for (QPushButton* button : { m_edit, m_duplicate })
        button->setEnabled(connection != nullptr);
    m_open->setEnabled(connection && !m_wait->isOn());
    m_delete->setEnabled(!m_tree->selectedIds().isEmpty());
    m_testButton->setEnabled(connection && !m_wait->isOn() && connection->specs.first().topology != Topology::Sandbox);
    const Environment environment = connection ? connection->environment : Environment::Unspecified;
    m_strip->setEnvironment(environment, connection ? connection->name : QString());
    m_frame->setEnvironment(environment);
}

void ConnectionsDialog::add()
{
    SavedConnection connection;
    connection.passwordSource = PasswordSource::Keychain;
    if (const SavedConnection* beside = current())
        connection.group = beside->group;
    openEditor(connection);
}

void ConnectionsDialog::edit()
{
    if (const SavedConnection* connection = current())
        openEditor(*connection);
}

void ConnectionsDialog::openEditor(const SavedConnection& connection)
{
    m_test->stop();
    m_editor = deletedOnClose(new ConnectionEditor(connection, m_book.groups(), m_secrets, this));
    connect(m_editor, &ConnectionEditor::saveRequested, this, [this](const SavedConnection& edited) {
        change([edited](SavedConnections& book) { book.put(edited); },
            [this, id = edited.id, editor = m_editor](bool isSaved) {
                if (!isSaved)
                    return;
                if (editor)
                    editor->accept();
                m_tree->clearSelection();
                m_tree->select(id);
            });
    });
    m_editor->open();
}

void ConnectionsDialog::duplicate()
{
    const SavedConnection* original = current();
    if (!original)
        return;
    SavedConnection copy = *original;
    copy.id = newConnectionId();
    copy.name = tr("%1 (copy)").arg(original->name);
    copy.lastUsedMs = 0;
    const QString originalId = original->id;
    const bool isKept = copy.passwordSource == PasswordSource::Keychain;
    const auto insert = [copy, originalId](SavedConnections& book) {
        book.connections.insert(qMax(0, book.indexOf(originalId) + 1), copy);
    };
    change(insert, [this, copy, originalId, isKept, sentinelId = original->sentinelSecretId()](bool isSaved) {
        if (!isSaved)
            return;
        m_tree->clearSelection();
        m_tree->select(copy.id);
        if (isKept)
            copySecret(originalId, copy.id);
        if (copy.hasSentinelPassword)
            copySecret(sentinelId, copy.sentinelSecretId());
    });
}

void ConnectionsDialog::copySecret(const QString& from, const QString& to)
{
    const auto complain = [this](const Error& error) {
        m_undoButton->hide();
        m_notice->showMessage(
            Tone::Warning, tr("The password could not be copied to the new connection."), error.detail);
    };
    m_secrets.read(from, this, [this, to, complain](const Result<Secret>& secret) {
        if (!secret) {
            complain(secret.error());
            return;
        }
        m_secrets.write(to, *secret, this, [complain](const Status& status) {
            if (!status)
                complain(status.error());
        });
    });
}

void ConnectionsDialog::removeSelected()
{
    const QStringList ids = m_tree->selectedIds();
    if (ids.isEmpty())
        return;
    forgetRemoved();
    const auto removed = std::make_shared<QList<Removed>>();
    const auto remove = [ids = QSet(ids.cbegin(), ids.cend()), removed](SavedConnections& book) {
        for (int i = 0; i < book.connections.size(); ++i) {
            if (ids.contains(book.connections[i].id))
                removed->append({ book.connections[i], i });
        }
        book.connections.removeIf([&ids](const SavedConnection& connection) { return ids.contains(connection.id); });
    };
    change(remove, [this, removed](bool isSaved) {
        if (isSaved)
            offerUndo(*removed);
    });
}

void ConnectionsDialog::offerUndo(const QList<Removed>& removed)
{
    if (removed.isEmpty()) // another program or an earlier key press was faster
        return;
    m_removed = removed;
    m_undoButton->show();
    m_notice->showMessage(Tone::Info,
        removed.size() == 1 ? tr("%1 was deleted.").arg(removed.first().connection.name)
                            : tr("%Ln connections were deleted.", nullptr, int(removed.size())),
        tr("The connection's password will be deleted when you close this window."));
    m_undoButton->setFocus();
}

void ConnectionsDialog::undo()
{
    // While it waits for another program, nothing may forget the passwords.
    const QList<Removed> removed = std::exchange(m_removed, {});
    const auto putBack = [removed](SavedConnections& book) {
        QSet<QString> present;
        for (const SavedConnection& connection : std::as_const(book.connections))
            present += connection.id;
        for (const Removed& one : removed) {
            if (!present.contains(one.connection.id))
                book.connections.insert(qMin(one.index, int(book.connections.size())), one.connection);
        }
    };
    m_addsMany = m_addsMany || removed.size() > manyAddedConnections;
    change(putBack, [this, removed](bool isSaved) {
        if (!isSaved) {
            m_removed += removed;
            return;
        }
        m_undoButton->hide();
        m_notice->clear();
        m_tree->clearSelection();
        QStringList ids;
        for (const Removed& one : removed)
            ids += one.connection.id;
        m_tree->select(ids);
        m_tree->setFocus();
    });
}

// Only now: until then undo brings it back with its password.
void ConnectionsDialog::forgetRemoved()
{
    for (const Removed& one : std::as_const(m_removed))
        forgetSecrets(m_secrets, one.connection);
    m_removed.clear();
    m_undoButton->hide();
}

void ConnectionsDialog::move(const QStringList& ids, const QString& group, const QString& before)
{
    change([ids, group, before](SavedConnections& book) {
        QList<SavedConnection> moved;
        for (const QString& id : ids) {
            const int index = book.indexOf(id);
            if (index < 0)
                continue;
            SavedConnection connection = book.connections.takeAt(index);
            connection.group = group;
            moved.append(connection);
        }
        int at = before.isEmpty() ? -1 : book.indexOf(before);
        for (const SavedConnection& connection : moved)
            book.connections.insert(at < 0 ? book.connections.size() : at++, connection);
    });
}

/// One place up or down among those of the same group.
void ConnectionsDialog::shift(int by)
{
    const SavedConnection* connection = current();
    if (!connection)
        return;
    const QString id = connection->id;
    change([id, by](SavedConnections& book) {
        const int from = book.indexOf(id);
        if (from < 0)
            return;
        for (int to = from + by; to >= 0 && to < book.connections.size(); to += by) {
            if (book.connections[to].group != book.connections[from].group)
                continue;
            book.connections.swapItemsAt(from, to);
            return;
        }
    });
}

void ConnectionsDialog::openSelected()
{
    const SavedConnection* connection = current();
    if (!connection || m_wait->isOn())
        return;
    const SavedConnection wanted = *connection;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    change([id = wanted.id, now](SavedConnections& book) {
        if (const int index = book.indexOf(id); index >= 0)
            book.connections[index].lastUsedMs = now;
    });
    m_wait->begin(wanted.passwordSource);
    updateButtons();
    openSaved(wanted, m_secrets, this, [this](const OpenedConnection& opened) {
        m_wait->end();
        updateButtons();
        accept();
        Q_EMIT chosen(opened.choice, opened.note);
    });
}

void ConnectionsDialog::test()
{
    const SavedConnection* connection = current();
    if (!connection)
        return;
    m_wait->begin(connection->passwordSource);
    updateButtons();
    openSaved(*connection, m_secrets, this, [this](const OpenedConnection& opened) {
        m_wait->end();
        updateButtons();
        m_test->showNote(opened.note);
        m_test->run(opened.choice.masters());
    });
}

void ConnectionsDialog::chooseImport()
{
    auto* dialog = deletedOnClose(new QFileDialog(this, tr("Import connections")));
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({ tr("Exports (*.json *.ano *.yaml *.yml *.zip)"), tr("All files (*)") });
    connect(dialog, &QFileDialog::fileSelected, this, &ConnectionsDialog::importFile);
    dialog->open();
}

void ConnectionsDialog::importFile(const QString& path)
{
    auto* dialog = deletedOnClose(new ImportDialog(path, m_book, m_secrets, this));
    connect(
        dialog, &ImportDialog::imported, this, [this](const QList<SavedConnection>& connections, const QString& note) {
            const auto add = [connections](SavedConnections& book) {
                for (const SavedConnection& connection : connections)
                    book.put(connection);
            };
            m_addsMany = m_addsMany || connections.size() > manyAddedConnections;
            change(add, [this, connections, note](bool isSaved) { endImport(connections, note, isSaved); });
        });
    dialog->open();
}

void ConnectionsDialog::endImport(const QList<SavedConnection>& connections, const QString& note, bool isSaved)
{
    if (!isSaved) {
        for (const SavedConnection& connection : connections)
            forgetSecrets(m_secrets, connection);
        return;
    }
    m_undoButton->hide();
    m_notice->showMessage(Tone::Positive, tr("%Ln connections were imported.", nullptr, int(connections.size())), note);
    m_tree->clearSelection();
    m_tree->select(connections.first().id);
}

void ConnectionsDialog::setAside()
{
    const Result<QString> aside = m_file.setAside();
    if (!aside) {
        m_fault->showMessage(Tone::Danger, tr("The file could not be backed up."), aside.error().detail);
        return;
    }
    reload();
    m_notice->showMessage(Tone::Info, tr("The damaged file was backed up."), *aside);
}

bool ConnectionsDialog::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::KeyPress)
        return QDialog::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    if (watched == m_search && key->key() == Qt::Key_Down) {
        m_tree->setFocus();
        return true;
    }
    if (watched != m_tree)
        return QDialog::eventFilter(watched, event);
    const bool alt = key->modifiers().testFlag(Qt::AltModifier);
    if (key->key() == Qt::Key_Delete)
        removeSelected();
    else if (key->key() == Qt::Key_F2)
        edit();
    else if (alt && (key->key() == Qt::Key_Up || key->key() == Qt::Key_Down))
        shift(key->key() == Qt::Key_Up ? -1 : 1);
    else if (key->matches(QKeySequence::Undo) && !m_removed.isEmpty())
        undo();
    else if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter)
        openSelected();
    else
        return QDialog::eventFilter(watched, event);
    return true;
}

} // namespace lockscope
