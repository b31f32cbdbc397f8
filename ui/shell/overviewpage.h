// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"
#include "connections/savedconnections.h"
#include "past/newestjob.h"
#include "tab/tabsummary.h"

#include <QWidget>

class QLineEdit;
class QMenu;
class QTreeWidget;

namespace lockscope {

class MessageStrip;
class Settings;

/// The start page: opens a deployment, and lists the open ones with their health. It never connects by itself.
class OverviewPage final : public QWidget {
    Q_OBJECT
public:
    /// All three outlive it.
    OverviewPage(const ActionRegistry& registry, Settings& settings, const SavedConnectionsFile& book,
        QWidget* parent = nullptr);

    [[nodiscard]] const QList<QMenu*>& menus() const { return m_menus; } ///< for the menu bar
    [[nodiscard]] MessageStrip& notice() const { return *m_notice; }

    void setDeployments(const QList<TabSummary>& deployments);
    /// Puts a typed address back into its field, with the reason why the connection failed.
    void returnAddress(const QString& text, const Error& error);
    void reloadConnections(); ///< reads the saved connections again in a worker, and then lists them

Q_SIGNALS:
    void addressChosen(const QList<lockscope::ConnectionSpec>& masters); ///< not empty
    void addressTyped(const QList<lockscope::ConnectionSpec>& masters, const QString& text); ///< not empty
    void linkChosen(const QString& link);
    void savedChosen(const lockscope::SavedConnection& connection);
    void deploymentChosen(int index); ///< in the list of setDeployments()

protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    struct KnownRow {
        QString name;
        QString uris;
        Environment environment = Environment::Unspecified;

        friend bool operator==(const KnownRow&, const KnownRow&) = default;
    };
    struct BookRead {
        SavedConnectionsFile file;
        Result<SavedConnections> book {}; ///< the most recently used come first
        QList<KnownRow> rows {}; ///< one for each connection
    };
    static void readBook(BookRead& job);
    void showBook(const BookRead& read);
    void fillKnown();
    [[nodiscard]] QLayout* buildHeader();
    [[nodiscard]] QWidget* buildOpener();
    void buildLists();
    void followPresentation();
    void openTyped(const QString& text);
    void fillDeployments();

    Settings& m_settings;
    const SavedConnectionsFile& m_book;
    const ActionRegistry& m_registry;
    QList<QMenu*> m_menus;
    MessageStrip* m_notice;
    QLineEdit* m_uri;
    QWidget* m_opener = nullptr;
    QTreeWidget* m_open;
    QTreeWidget* m_known; // saved connections, and then recent URIs
    QList<TabSummary> m_deployments;
    QList<SavedConnection> m_saved; // the first rows of m_known
    QList<QList<ConnectionSpec>> m_recent; // the other rows
    QList<KnownRow> m_rows; // of m_known
    NewestJob<BookRead> m_reading;
};

} // namespace lockscope
