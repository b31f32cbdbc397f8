// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/csvfield.h"

#include "base/text/bytetext.h"

#include <QRegularExpression>

namespace lockscope {

namespace {

/// Signs that begin a formula, those of other widths included: spreadsheets take them for the same.
bool beginsFormula(const QString& text)
{
    const QString plain = text.trimmed().left(1).normalized(QString::NormalizationForm_KC);
    return !plain.isEmpty() && QStringLiteral("=+-@|\u2212").contains(plain.front());
}

/// What spreadsheets make a number, a date, a time or a truth of, in any of their languages.
QRegularExpression convertedForms()
{
    const QString month = QStringLiteral("(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*");
    const QStringList forms { QStringLiteral("true|false"),
        QStringLiteral("[(]?[$\u20AC\u00A3\u00A5]? ?[0-9]+([., '][0-9]{3})*([.,][0-9]*)?(e[+-]?[0-9]+)? "
                       "?[%$\u20AC\u00A3\u00A5]?[)]?"),
        QStringLiteral("[.,][0-9]+(e[+-]?[0-9]+)?"), // .5
        QStringLiteral("[0-9]{1,4}([-/. ]+[0-9]{1,4}){1,2}( +[0-9]{1,2}:.*)?"), // 3-4, 1 1/2, 2026-03-01 12:00
        QStringLiteral("[0-9]{1,4}(:[0-9]{1,2}){1,2}([.,][0-9]+)? ?([ap]m?)?"), // 12:30
        QStringLiteral("[0-9]{1,4}[-/. ]*%1([-/. ]*[0-9]{1,4})?").arg(month), // 1-Mar
        QStringLiteral("%1[-/. ]*[0-9]{1,4}(,? *[0-9]{1,4})?").arg(month) }; // SEPT2
    return QRegularExpression(
        QStringLiteral("^(") + forms.join(u'|') + QStringLiteral(")$"), QRegularExpression::CaseInsensitiveOption);
}

/// Whether a spreadsheet saves it in another form. A whole number of up to 15 digits stays what it is.
bool isConverted(const QString& text)
{
    static const QRegularExpression wholeNumber(QStringLiteral("^(0|[1-9][0-9]{0,14})$"));
    static const QRegularExpression converted = convertedForms();
    return !wholeNumber.match(text).hasMatch() && converted.match(text.trimmed()).hasMatch();
}

} // namespace

QByteArray csvField(const QString& text)
{
    QString field = displayText(text.toUtf8());
    if (field.startsWith(QLatin1Char('\'')) || beginsFormula(field) || isConverted(field))
        field.prepend(QLatin1Char('\''));
    field.replace(QLatin1Char('"'), QStringLiteral("\"\""));
    return '"' + field.toUtf8() + '"';
}

QByteArray csvKeyBytes(const QByteArray& key)
{
    return displayText(key).toUtf8() == key ? QByteArray("\"\"") : csvField(QString::fromLatin1(key.toBase64()));
}

QByteArray csvFile(const QByteArray& lines) { return "\xEF\xBB\xBF" + lines; }

} // namespace lockscope
