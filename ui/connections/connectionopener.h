// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "connections/connectionchoice.h"
#include "connections/savedconnections.h"

#include <QObject>

namespace lockscope {

class SecretStore;

/// What is needed to connect to a saved connection.
struct OpenedConnection {
    ConnectionChoice choice;
    QString note; ///< why there is no password where one was expected; empty otherwise
};

/// Fetches the password as the connection says, and calls `handler` once on the guard's thread, unless the guard is
/// gone by then. A password that cannot be had is a note: the server then asks for it. Never blocks.
void openSaved(const SavedConnection& connection, SecretStore& secrets, QObject* guard,
    UniqueFunction<void(OpenedConnection)> handler);
/// The last step of openSaved(): reads the Sentinel password into `opened`, if one is stored and `opened` has none.
void addSentinelPassword(const SavedConnection& connection, OpenedConnection opened, SecretStore& secrets,
    QObject* guard, UniqueFunction<void(OpenedConnection)> handler);
/// The same with a password that is at hand.
[[nodiscard]] ConnectionChoice choiceOf(const SavedConnection& connection, const Secret& password = {});
/// The inverse of choiceOf(): a new, unnamed connection with the settings of `choice` and without its passwords.
[[nodiscard]] SavedConnection connectionOf(const ConnectionChoice& choice);
/// The same, with the password command that `choice` uses.
[[nodiscard]] SavedConnection connectionToSave(const ConnectionChoice& choice);
/// The same choice after its server has refused user and password: these go to every master that had the same, or none.
[[nodiscard]] ConnectionChoice withCredentials(ConnectionChoice choice, const QString& user, const Secret& password);
/// The same choice after a Sentinel has refused it. The master gets these credentials too, unless it has a password.
[[nodiscard]] ConnectionChoice withSentinelCredentials(
    ConnectionChoice choice, const QString& user, const Secret& password);

} // namespace lockscope
