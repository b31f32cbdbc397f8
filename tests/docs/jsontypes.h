// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStringList>

namespace lockscope {

/// A field of a JSON document. Its path has the command and the enclosing fields, as in `list.locks.key`.
struct TypedField {
    QString path;
    QString type; ///< as the manual names it; empty for null
};

[[nodiscard]] inline QString manualTypeOf(const QJsonValue& value)
{
    static const QRegularExpression time(QStringLiteral(R"(^\d{4}-\d\d-\d\dT[\d:.]+Z$)"));
    switch (value.type()) {
    case QJsonValue::Bool:
        return QStringLiteral("boolean");
    case QJsonValue::Double:
        return QStringLiteral("number");
    case QJsonValue::Array:
        return QStringLiteral("array");
    case QJsonValue::Object:
        return QStringLiteral("object");
    case QJsonValue::String:
        return value.toString().contains(time) ? QStringLiteral("time") : QStringLiteral("string");
    default:
        return {};
    }
}

/// All fields below `value`, except those whose names are data.
[[nodiscard]] inline QList<TypedField> typedFieldsOf(const QString& path, const QJsonValue& value)
{
    static const QRegularExpression hasDataAsNames(QStringLiteral(R"(\.(owner|votes|counts|outcomes)$)"));
    if (path.contains(hasDataAsNames))
        return {};

    QList<TypedField> fields;
    const QJsonArray items = value.toArray();
    for (const QJsonValue& item : items)
        fields += typedFieldsOf(path, item);

    const QJsonObject object = value.toObject();
    for (auto field = object.begin(); field != object.end(); ++field) {
        const QString inner = path + u'.' + field.key();
        fields += TypedField { inner, manualTypeOf(field.value()) };
        fields += typedFieldsOf(inner, field.value());
    }
    return fields;
}

/// The tables under "Types" in docs/reference/json.md.
class DocumentedTypes {
public:
    explicit DocumentedTypes(const QString& page)
    {
        const QStringList lines = page.section(QStringLiteral("\n## Types\n"), 1).split(u'\n');
        for (const QString& line : lines) {
            const QStringList names = line.section(u'|', 2, 2).split(u',', Qt::SkipEmptyParts);
            for (const QString& name : names)
                m_types.insert(name.section(u'`', 1, 1), line.section(u'|', 1, 1).trimmed());
        }
    }

    [[nodiscard]] QString typeOf(const QString& path) const
    {
        for (QString name = path; !name.isEmpty(); name = name.section(u'.', 1)) {
            if (m_types.contains(name))
                return m_types.value(name);
        }
        return m_types.value(QStringLiteral("*_%1").arg(path.section(u'_', -1)), QStringLiteral("string"));
    }

private:
    QHash<QString, QString> m_types;
};

} // namespace lockscope
