package org.tallystick.node.access;

import io.aeron.cluster.AllowBackupAndStandbyAuthorisationService;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.security.AuthorisationService;
import java.nio.charset.StandardCharsets;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.RejectReason;

/** Admits connections to order entry, and decides who may ask the consensus module for more. */
public final class IngressAuthenticator extends KeyAuthenticator implements AuthorisationService {
    public IngressAuthenticator(Gate gate) {
        super(gate, false);
    }

    @Override
    byte[] unproven(byte[] credentials) {
        String name = new String(credentials, StandardCharsets.ISO_8859_1);
        return isName(name) && gate.admit(name) == RejectReason.NONE ? credentials : null;
    }

    @Override
    RejectReason admit(String name, String publicKey) {
        return NodePrincipal.isReserved(name) && gate.isNodeKey(publicKey)
                ? RejectReason.NONE
                : gate.admit(gate.principal(name, publicKey, 0));
    }

    /** Under rules 1 another node may run an older release, which reads nothing but a name. */
    @Override
    byte[] proven(String name, String publicKey, long token) {
        return NodePrincipal.isReserved(name) || !gate.genesis().rules().has(Rules.Feature.KEYS)
                ? name.getBytes(StandardCharsets.US_ASCII)
                : gate.principal(name, publicKey, token).encode();
    }

    /** A node may ask for a snapshot. A backup may ask for the log; where keys are required, only as a node. */
    @Override
    public boolean isAuthorised(int protocolId, int actionId, Object type, byte[] principal) {
        boolean isNode =
                principal != null && NodePrincipal.isReserved(new String(principal, StandardCharsets.US_ASCII));
        if (protocolId == MessageHeaderDecoder.SCHEMA_ID && actionId == AdminRequestDecoder.TEMPLATE_ID) {
            return isNode;
        }
        return (isNode || !gate.areKeysRequired())
                && AllowBackupAndStandbyAuthorisationService.INSTANCE.isAuthorised(
                        protocolId, actionId, type, principal);
    }
}
