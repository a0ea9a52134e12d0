package org.tallystick.gateway.fix.message;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.tallystick.codecs.schema.WireSchema;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import quickfix.ConfigError;
import quickfix.DataDictionary;

/** The dictionary of the gateway in the form of QuickFIX: the stock one of FIX 4.4, with the tags that it lacks. */
public final class FixDictionary {
    private static final String LOGON = "message[@name='Logon']";
    private static final String SECURITY = "message[@name='SecurityList']/group";
    private static final String LIST = "message[@name='NewOrderList']";
    private static final String REPORT = "message[@name='ExecutionReport']";
    private static final String NAME = "name";
    private static final String INT = "INT";

    private final Document document;

    private FixDictionary() throws IOException, ParserConfigurationException, SAXException {
        try (InputStream stock = DataDictionary.class.getResourceAsStream("/FIX44.xml")) {
            document = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(stock);
        }
    }

    /** The dictionary file. */
    public static String xml() {
        try {
            FixDictionary dictionary = new FixDictionary();
            dictionary.extend();
            TransformerFactory factory = TransformerFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            Transformer writer = factory.newTransformer();
            writer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter text = new StringWriter();
            writer.transform(new DOMSource(dictionary.document), new StreamResult(text));
            return text + "\n";
        } catch (IOException
                | ParserConfigurationException
                | SAXException
                | XPathExpressionException
                | TransformerException e) {
            throw new IllegalStateException("the dictionary of QuickFIX/J cannot be read", e);
        }
    }

    /** What incoming messages are parsed and checked with. */
    public static DataDictionary load() {
        try {
            return new DataDictionary(new ByteArrayInputStream(xml().getBytes(StandardCharsets.UTF_8)));
        } catch (ConfigError e) {
            throw new IllegalStateException(e);
        }
    }

    private void extend() throws XPathExpressionException {
        define(
                FixFields.CANCEL_ON_DISCONNECT,
                "CancelOnDisconnectType",
                INT,
                WireSchema.orderEntry()
                        .message("Establish")
                        .field("cancelOnDisconnect")
                        .names(),
                LOGON);
        define(FixFields.CANCEL_WINDOW, "CancelOnDisconnectWindow", INT, List.of(), LOGON);
        define(FixFields.EXTRA_TAGS, "ExtraTags", "BOOLEAN", List.of(), LOGON);
        define(FixFields.MIN_PRICE_INCREMENT, "MinPriceIncrement", "FLOAT", List.of(), SECURITY);
        define(FixFields.MAX_TRADE_VOL, "MaxTradeVol", "QTY", List.of(), SECURITY);
        allow("Account", "message[@name='OrderMassCancelRequest']");
        for (FixFields.PlainField field : FixFields.PLAIN) {
            if (field.isExtra()) {
                String name = field.definition().name();
                name = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
                String type = switch (field.definition().kind()) {
                    case PRICE -> "PRICE";
                    case QUANTITY -> "QTY";
                    case TIME -> "UTCTIMESTAMP";
                    default -> field.definition().isOrderId() ? "STRING" : INT;
                };
                define(field.tag(), name, type, field.definition().wire().names(), REPORT);
                if (field.isStated()) {
                    allowInOrders(name);
                }
            }
        }
        allow("ContingencyType", LIST);
        define(FixFields.TRIGGER_ON_MARK, "TriggerOnMark", "BOOLEAN", List.of(), REPORT);
        allowInOrders("TriggerOnMark");
    }

    private void allowInOrders(String name) throws XPathExpressionException {
        allow(name, "message[@name='NewOrderSingle']");
        allow(name, "message[@name='OrderCancelReplaceRequest']");
        allow(name, LIST + "/group");
    }

    private void define(int tag, String name, String type, List<String> values, String place)
            throws XPathExpressionException {
        Element field = append(find("fields"), "field");
        field.setAttribute("number", Integer.toString(tag));
        field.setAttribute(NAME, name);
        field.setAttribute("type", type);
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) != null) {
                Element value = append(field, "value");
                value.setAttribute("enum", Integer.toString(i));
                value.setAttribute("description", values.get(i));
            }
        }
        allow(name, place);
    }

    private void allow(String name, String place) throws XPathExpressionException {
        Element field = append(find("messages/" + place), "field");
        field.setAttribute(NAME, name);
        field.setAttribute("required", "N");
    }

    private Element find(String path) throws XPathExpressionException {
        return (Element)
                XPathFactory.newDefaultInstance().newXPath().evaluate("/fix/" + path, document, XPathConstants.NODE);
    }

    private Element append(Element parent, String kind) {
        Element child = (Element) parent.appendChild(document.createElement(kind));
        parent.appendChild(document.createTextNode("\n"));
        return child;
    }
}
