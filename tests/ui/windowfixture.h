// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/settings.h"
#include "common/style/theme.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "support/fakedeployment.h"
#include "ui/settletab.h"
#include "ui/tabinshell.h"

#include <QTest>

namespace lockscope {

/// A tab in the shell, over a FakeDeployment, with settings in memory.
struct WindowFixture {
    explicit WindowFixture(const FakeDeployment::Options& options = {}, bool connectNow = true)
        : fakeOptions(options)
        , host(factory(), settings)
    {
        if (connectNow)
            connectWindow();
    }

    void connectWindow()
    {
        ConnectionChoice choice;
        choice.spec.endpoints = { Endpoint { QStringLiteral("cache-1.example.net"), 6379, {} } };
        choice.spec.user = QStringLiteral("ops");
        choice.spec.password = Secret("hunter2-secret");
        choice.readOnly = fakeOptions.readOnly;
        window.connectTo(choice);
    }

    DeploymentFactory factory()
    {
        return [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
            lastChoice = choice;
            if (factoryError)
                return fail(*factoryError);
            auto made = std::make_unique<FakeDeployment>(fakeOptions);
            fake = made.get();
            return made;
        };
    }

    [[nodiscard]] bool settle() const { return settleTab(window); }

    /// Selects the row of this key and answers whether there is one.
    bool select(const QByteArray& key)
    {
        const LockRecord* lock = fake->lock(key);
        if (!lock || window.model()->rowOf(lock->id) < 0)
            return false;
        window.view()->selectLock(lock->id);
        return window.view()->currentLock() == lock->id;
    }
    [[nodiscard]] QAction* action(ActionId id) const { return window.registry().action(id); }

    FakeDeployment::Options fakeOptions;
    Settings settings = Settings::inMemory();
    std::optional<Error> factoryError;
    ConnectionChoice lastChoice;
    FakeDeployment* fake = nullptr;
    TabInShell host;
    ShellWindow& shell = host.shell;
    DeploymentTab& window = host.window;
};

} // namespace lockscope
