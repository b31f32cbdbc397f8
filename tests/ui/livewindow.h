// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"
#include "common/settings.h"
#include "deployment/livedeployment.h"
#include "support/clifixture.h"
#include "ui/settletab.h"
#include "ui/tabinshell.h"

#include <QTest>

namespace lockscope {

/// A recording window on a private redis-server. It shares its data folder and rules file with `cli`.
struct LiveWindow {
    static constexpr int patienceMs = leastPatienceMs;

    /// `program`: cliPath().
    explicit LiveWindow(const QString& program, const QByteArray& rules = {})
        : cli(program)
    {
        qputenv("XDG_DATA_HOME", QFile::encodeName(cli.path(QStringLiteral("data"))));
        qputenv("LOCKSCOPE_ALERTS_FILE", QFile::encodeName(rulesFile()));
        cli.setEnvironment(QStringLiteral("LOCKSCOPE_ALERTS_FILE"), rulesFile());
        if (QFile file(rulesFile()); file.open(QIODevice::WriteOnly))
            file.write(rules);
        const auto factory = [this](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
            DeploymentOptions options;
            options.specs = choice.masters();
            options.watch.matches = choice.matches;
            options.auditFile = cli.auditFile();
            return LiveDeployment::create(options).transform(
                [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
        };
        DeploymentTab::Options options;
        options.auditFile = cli.auditFile();
        options.records = true;
        host = std::make_unique<TabInShell>(factory, settings, options);
        window = &host->window;
        ConnectionChoice choice;
        choice.spec = cli.server().spec();
        window->connectTo(choice);
    }

    [[nodiscard]] QString rulesFile() const { return cli.path(QStringLiteral("alerts.conf")); }
    [[nodiscard]] QAction* action(ActionId id) const { return window->registry().action(id); }
    template <typename T> [[nodiscard]] T* part(const char* name = nullptr) const
    {
        return window->findChild<T*>(QString::fromLatin1(name));
    }
    [[nodiscard]] bool waitForScan() const
    {
        return QTest::qWaitFor([this] { return window->status().completeness.complete; }, patienceMs);
    }
    [[nodiscard]] bool settle() const { return settleTab(*window); }
    void hold(const QByteArray& key, const QByteArray& token) { cli.ask({ "SET", key, token, "PX", "600000" }); }

    CliFixture cli;
    Settings settings = Settings::inMemory();
    std::unique_ptr<TabInShell> host;
    DeploymentTab* window = nullptr;
};

} // namespace lockscope
