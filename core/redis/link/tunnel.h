// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"
#include "base/platform/childprocess.h"
#include "redis/connectionuri.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace lockscope {

/// A child process that carries one connection to a server that cannot be dialed directly: the user's ssh or kubectl.
/// The process ends with this object, with this process, and with its connection. One use; one thread.
class Tunnel : public QObject {
    Q_OBJECT
public:
    /// The tunnel that Endpoint::via asks for; null if it is empty.
    [[nodiscard]] static std::unique_ptr<Tunnel> make(const Endpoint& endpoint);
    ~Tunnel() override;

    /// `established` or `ended` follows, from the event loop.
    virtual void start() = 0;
    /// Ends the process, by force if necessary, without a signal.
    void stop();

    /// Data has arrived: from now on, an end is a lost connection.
    void noteArrival() { m_carried = true; }
    /// The transport has seen the connection end with `error`. `ended` follows with the program's explanation, or else
    /// with `error`.
    void noteEnd(const Error& error);

Q_SIGNALS:
    void established(qintptr descriptor); ///< a connected socket, which the receiver closes
    void ended(const lockscope::Error& error);

protected:
    /// `grace`: how long the program may take to exit after SIGTERM; 0 kills it at once.
    Tunnel(Endpoint endpoint, QString program, const ChildOptions& options, std::chrono::milliseconds grace);

    /// Starts the program, whose output the subclass reads from process().
    void launch(const QStringList& arguments);
    /// Starts a program that carries the connection on its standard input and output.
    void launchOnSocket(const QStringList& arguments);
    /// Emits `established`, or closes the descriptor if the tunnel has ended.
    void establish(qintptr descriptor);
    /// Emits `ended` from the event loop.
    void refuse(const Error& error);

    /// What the program's standard error means. No value: it explains nothing.
    [[nodiscard]] virtual std::optional<Error> errorOf(const QByteArray& words, bool carried) const = 0;
    [[nodiscard]] virtual Error missingProgramError() const = 0;

    [[nodiscard]] const Endpoint& endpoint() const { return m_endpoint; }
    [[nodiscard]] ChildProcess& process() { return m_process; }
    [[nodiscard]] bool isOver() const { return m_over; }

private:
    void collect();
    void conclude();
    [[nodiscard]] Error verdict() const;

    const Endpoint m_endpoint;
    const QString m_program;
    const std::chrono::milliseconds m_grace;
    ChildProcess m_process;
    QTimer m_patience; ///< from the first sign of the end to the last one
    QByteArray m_words; ///< the program's standard error
    std::optional<Error> m_linkError;
    int m_socket = -1; ///< our end of the pair, until it is handed over
    bool m_isEstablished = false;
    bool m_carried = false;
    bool m_over = false;
};

} // namespace lockscope
