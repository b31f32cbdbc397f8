// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/settings.h"
#include "connections/savedconnections.h"
#include "deployment/livedeployment.h"
#include "deployment/watchsession.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "shell/overviewpage.h"
#include "shell/shellwindow.h"
#include "support/fakedeployment.h"
#include "tab/deploymenttab.h"
#include "tab/pagebar.h"
#include "tab/pagelist.h"
#include "ui/memorysecretstore.h"
#include "ui/settletab.h"
#include "ui/tabinshell.h"

#include <QAbstractButton>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

namespace lockscope {

/// A ShellWindow whose files are in a temporary folder. Hosts in example.net get a FakeDeployment, others a real one.
struct ShellFixture {
    static constexpr int patience = 30'000;

    ShellFixture()
    {
        qputenv("XDG_DATA_HOME", QFile::encodeName(folder.filePath(QStringLiteral("data"))));
        qputenv("LOCKSCOPE_ALERTS_FILE", QFile::encodeName(folder.filePath(QStringLiteral("alerts.conf"))));
        start();
    }

    /// Closes the window if there is one, and opens another with the settings as the file has them.
    void start()
    {
        if (shell)
            shell->close();
        shell.reset();
        fakes.clear();
        (void)settings.sync();
        settings = Settings::inFile(settingsFile());
        shell = std::make_unique<ShellWindow>(
            DeploymentTab::Services { [this](const ConnectionChoice& choice) { return makeDeployment(choice); },
                withAllView(settings), book, secrets, { false, true, 0, auditFile(), true } });
        shell->resize(1280, 800);
        shell->show();
    }

    [[nodiscard]] QString settingsFile() const { return folder.filePath(QStringLiteral("lockscope.ini")); }

    SavedConnection save(
        const QString& name, const ConnectionSpec& spec, Environment environment = Environment::Unspecified) const
    {
        SavedConnection connection;
        connection.id = newConnectionId();
        connection.name = name;
        connection.specs = { spec };
        connection.environment = environment;
        connection.passwordSource = PasswordSource::None;
        (void)book.update([&connection](SavedConnections& all) { all.put(connection); });
        return connection;
    }

    DeploymentTab* openFake(const QString& name, Environment environment = Environment::Unspecified) const
    {
        return shell->openSaved(
            save(name, *parseConnectionUri(QStringLiteral("redis://%1.example.net").arg(name)), environment));
    }

    /// The action of the current tab, or of the Overview.
    [[nodiscard]] QAction* action(ActionId id) const { return shell->registry().action(id); }

    /// The visible widget with this object name; null: there is none.
    template <typename Widget = QWidget> [[nodiscard]] Widget* visible(const char* name) const
    {
        for (Widget* widget : shell->findChildren<Widget*>(QString::fromLatin1(name))) {
            if (widget->isVisible())
                return widget;
        }
        return nullptr;
    }

    /// Clicks the visible button with this object name; false: there is none, or it is disabled.
    [[nodiscard]] bool click(const char* name) const
    {
        QCoreApplication::processEvents(); // a button that has just appeared has no size yet
        auto* button = visible<QAbstractButton>(name);
        if (!button || !button->isEnabled())
            return false;
        QTest::mouseClick(button, Qt::LeftButton);
        return true;
    }

    /// Clicks the page of this view, and then the view, unless the page opens with it.
    [[nodiscard]] bool clickView(ActionId view) const
    {
        const auto clickNamed = [this](ActionId id, const char* suffix) {
            return click(QByteArray(action(id)->objectName().toLatin1() + suffix).constData());
        };
        return clickNamed(pageOfView(view), "Button") && (pageOfView(view) == view || clickNamed(view, "View"));
    }

    [[nodiscard]] static bool settle(const DeploymentTab* tab) { return settleTab(*tab); }

    /// False: the tab has no row for this key yet.
    static bool select(const DeploymentTab* tab, const QByteArray& key)
    {
        for (int row = 0; const LockRecord* lock = tab->model()->recordAt(row); ++row) {
            if (lock->key != key || tab->model()->isGhost(row))
                continue;
            tab->view()->selectLock(lock->id);
            return true;
        }
        return false;
    }

    QTemporaryDir folder;
    Settings settings = Settings::inMemory();
    SavedConnectionsFile book { folder.filePath(QStringLiteral("connections.json")) };
    MemorySecretStore secrets;
    QList<FakeDeployment*> fakes; ///< in the order of their creation
    std::unique_ptr<ShellWindow> shell;

private:
    [[nodiscard]] QString auditFile() const { return folder.filePath(QStringLiteral("audit.sqlite")); }

    Result<std::unique_ptr<Deployment>> makeDeployment(const ConnectionChoice& choice)
    {
        if (choice.spec.topology == Topology::Sandbox || choice.spec.endpoint().host.endsWith(u".example.net")) {
            FakeDeployment::Options options;
            options.environment = choice.environment;
            options.sandbox = choice.spec.topology == Topology::Sandbox;
            auto made = std::make_unique<FakeDeployment>(options);
            fakes += made.get();
            return made;
        }
        DeploymentOptions options;
        options.specs = choice.masters();
        options.environment = choice.environment;
        options.readOnly = choice.readOnly;
        options.auditFile = auditFile();
        options.hasWindow = true;
        WatchSession::configure(options.watch);
        return LiveDeployment::create(options).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    }
};

} // namespace lockscope
