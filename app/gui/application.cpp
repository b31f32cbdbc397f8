// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/application.h"

#include "base/argumentmask.h"
#include "base/errortext.h"
#include "base/platform/tuning.h"
#include "base/signalwatcher.h"
#include "base/translations.h"
#include "base/version.h"
#include "common/icons.h"
#include "common/settings.h"
#include "connections/secretstore.h"
#include "deployment/followedaddress.h"
#include "deployment/livedeployment.h"
#include "deployment/traceflow.h"
#include "deployment/watchsession.h"
#include "families/familyfilewatcher.h"
#include "gui/guioptions.h"
#include "mainwindow/mainwindow.h"
#include "mainwindow/pastcontrol.h"
#include "mainwindow/screenshot.h"
#include "mainwindow/windowlist.h"

#include <QApplication>
#include <QTextStream>
#include <QTimer>

namespace lockscope {

namespace {

constexpr QSize screenshotSize { 1280, 800 };
constexpr Milliseconds signalPatience { 1500 };

int printError(const Error& error)
{
    QTextStream(stderr) << QStringLiteral("lockscope: %1 (%2)\n").arg(errorMessage(error), errorHint(error));
    return exitStatus(error.kind);
}

DeploymentFactory liveFactory(const GuiOptions& options)
{
    return [options](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions live;
        live.specs = choice.masters();
        live.watch.leadsOn = mayLeadOn(live.specs);
        live.watch.databases = choice.databases;
        live.readOnly = choice.readOnly;
        live.environment = choice.environment;
        live.timeout = options.timeout;
        live.auditFile = qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE");
        live.watch.matches = choice.matches;
        live.watch.pace = options.pace;
        live.hasWindow = true;
        WatchSession::configure(live.watch);
        live.watch.listen = choice.listen;
        // Consent was given for the server of the command line, not for any that is chosen later.
        live.watch.enableNotifications
            = options.enableNotifications && choice.spec.endpoints == options.choice.spec.endpoints;
        live.watch.commandTimeout = options.timeout;
        return LiveDeployment::create(live).map(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
}

void prepareScreenshot(QApplication& application, MainWindow& window, const QString& file)
{
    window.resize(screenshotSize);
    auto* screenshot = new Screenshot(&window, file, &window);
    QObject::connect(screenshot, &Screenshot::written, &application, [] { QCoreApplication::exit(0); });
    // Anything that kept the picture from being taken is "no connection, or refused" to a script.
    QObject::connect(screenshot, &Screenshot::failed, &application, [](const Error& error) {
        printError(error);
        QCoreApplication::exit(exitStatus(ErrorKind::Connect));
    });
}

/// Passwords from the command line or the environment replace those of the saved connection.
SavedConnection withGivenPasswords(SavedConnection saved, const ConnectionChoice& choice)
{
    saved.specs = choice.masters();
    if (!choice.spec.password.isEmpty()) {
        saved.passwordSource = PasswordSource::None;
        saved.environment = choice.environment;
    }
    return saved;
}

/// Connects as the command line says. Where it says nothing and connections are saved, the operator chooses first.
void beginWatching(
    MainWindow& window, const GuiOptions& options, const ConnectionChoice& choice, const SavedConnectionsFile& book)
{
    if (options.link)
        return window.openLink(*options.link, options.choice.environment);
    if (!options.recording.isEmpty())
        return window.past()->openFile(options.recording);
    const Result<SavedConnections> saved = book.load();
    const bool mayChoose = !options.isAddressed && options.screenshotFile.isEmpty();
    if (mayChoose && (!saved || !saved->connections.isEmpty()))
        window.openConnections();
    else if (options.saved)
        window.connectSaved(withGivenPasswords(*options.saved, choice), choice);
    else
        window.connectTo(choice);
}

/// Stops the process after every trace has disconnected: a server would buffer MONITOR output for a stopped reader.
void suspendProcess(const WindowList& windows)
{
    const auto pending = std::make_shared<int>(1);
    const auto disconnected = [pending] {
        if (--*pending == 0)
            ::raise(SIGSTOP);
    };
    const QList<MainWindow*> all = windows.windows();
    for (const MainWindow* window : all) {
        ++*pending;
        window->findChild<TraceFlow*>()->suspend(disconnected);
    }
    disconnected();
}

} // namespace

int runGui(int argc, char** argv)
{
    keepHeapSmall();
    QApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("lockscope"));
    QCoreApplication::setApplicationVersion(productVersion());
    installTranslations(application);
    QGuiApplication::setApplicationDisplayName(QStringLiteral("Lockscope"));
    QGuiApplication::setDesktopFileName(QStringLiteral("org.lockscope.Lockscope"));
    Result<GuiOptions> options
        = parseGuiOptions(QCoreApplication::arguments(), qgetenv("LOCKSCOPE_URI"), qgetenv("REDISCLI_AUTH"));
    maskUriPasswords(argc, argv);
    if (!options)
        return printError(options.error());
    if (!options->message.isEmpty()) {
        QTextStream(stdout) << options->message;
        return 0;
    }
    const bool picture = !options->screenshotFile.isEmpty();
    // A picture must not depend on what this user's window looked like last.
    Settings settings = picture ? Settings::inMemory() : Settings::standard();
    rememberSystemTheme();
    applyTheme(options->theme.value_or(settings.themeMode()));
    QGuiApplication::setWindowIcon(themedIcon(QStringLiteral("lockscope")));
    FamilyFileWatcher families(options->familiesFile.isEmpty() ? standardFamilyFile() : options->familiesFile);
    families.load();
    families.follow();
    ConnectionChoice choice = options->choice;
    // Consent to notifications means to hear them.
    if (!options->listenGiven && !options->enableNotifications)
        choice.listen = settings.listenChoice();
    // What the operator once said of this server holds until another word is given. What a shell says of all its
    // servers does not take the protection of one away.
    if (!options->environmentGiven)
        choice.environment = stricterOf(settings.environmentOf(choice.masters()), choice.environment);
    choice.readOnly = choice.readOnly || (options->saved && options->saved->readOnly);
    const SavedConnectionsFile book;
    KeychainSecretStore secrets;
    WindowList windows([&] {
        auto* made = new MainWindow(liveFactory(*options), settings,
            { options->choice.readOnly, !picture, options->verifyRate, qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE"),
                !picture });
        made->setFamilyFile(families);
        made->setConnections(book, secrets);
        return made;
    });
    int endedBy = 0;
    SignalWatcher signalWatcher;
    signalWatcher.catchStops();
    QObject::connect(&signalWatcher, &SignalWatcher::stopRequested, &windows, [&windows] { suspendProcess(windows); });
    QObject::connect(&signalWatcher, &SignalWatcher::terminationRequested, &application, [&](int signal) {
        if (std::exchange(endedBy, signal) != 0)
            return QCoreApplication::exit(); // somebody is in a hurry
        windows.endAll();
        // No server, and no secret service, may keep us longer.
        QTimer::singleShot(signalPatience, &application, [] { QCoreApplication::exit(); });
    });
    MainWindow* window = windows.open();
    if (picture)
        prepareScreenshot(application, *window, options->screenshotFile);
    // From the event loop: what fails at once, and ends the program, would otherwise do so before there is a loop to
    // end.
    QMetaObject::invokeMethod(
        window, [&] { beginWatching(*window, *options, choice, book); }, Qt::QueuedConnection);
    const int status = QApplication::exec();
    return endedBy != 0 ? signalStatus + endedBy : status;
}

} // namespace lockscope
