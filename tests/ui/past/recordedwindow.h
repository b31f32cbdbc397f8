// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "past/recordingkeeper.h"
#include "past/recordingsign.h"
#include "tab/pastcontrol.h"
#include "ui/windowfixture.h"

#include <QTemporaryDir>

namespace lockscope {

/// A tab that records what its FakeDeployment tells, into a folder of the test.
struct RecordedWindow {
    explicit RecordedWindow(bool sandbox = false)
        : host(
            [this, sandbox](const ConnectionChoice&) -> Result<std::unique_ptr<Deployment>> {
                FakeDeployment::Options options;
                options.locks = 3;
                options.sandbox = sandbox;
                auto made = std::make_unique<FakeDeployment>(options);
                fake = made.get();
                return made;
            },
            settings, DeploymentTab::Options { false, false, 0, {}, true })
    {
        qputenv("XDG_DATA_HOME", QFile::encodeName(data.path()));
        connectWindow();
    }
    void connectWindow()
    {
        ConnectionChoice choice;
        choice.spec.endpoints = { Endpoint { QStringLiteral("cache-1.example.net"), 6379, {} } };
        window.connectTo(choice);
    }
    /// Whether so many events are in the file.
    [[nodiscard]] bool hasRecorded(quint64 events) const { return fake->recorderStatus()->events >= events; }
    [[nodiscard]] QAction* action(ActionId id) const { return window.registry().action(id); }
    [[nodiscard]] const LockRecord* row(const QByteArray& key) const
    {
        for (int row = 0; const LockRecord* record = window.model()->recordAt(row); ++row) {
            if (record->key == key && !window.model()->isGhost(row))
                return record;
        }
        return nullptr;
    }

    QTemporaryDir data; // where recordings go
    Settings settings = Settings::inMemory();
    FakeDeployment* fake = nullptr;
    TabInShell host;
    DeploymentTab& window = host.window;
};

} // namespace lockscope
