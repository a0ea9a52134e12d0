package org.tallystick.gateway.http;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.tallystick.codecs.keys.KeyRole;

/**
 * Who has proved to be behind a request.
 *
 * @param participant   name of the participant
 * @param participantId its number
 * @param roles         names of the roles, in lower case
 * @param credential    names the key or token, and is no secret
 * @param validity      answers {@link #isValid}
 */
public record Caller(
        String participant, int participantId, List<String> roles, String credential, BooleanSupplier validity) {
    /** {@return whether the roles allow it; the roles trade and read see the own orders, as view does} */
    public boolean may(RouteRole access) {
        return access == RouteRole.PUBLIC
                || roles.contains(access.role())
                || access == RouteRole.VIEW && (may(RouteRole.TRADE) || roles.contains(KeyRole.READ.toString()));
    }

    /** {@return false once the key or token is revoked, or the log-in has ended; cheap, and for any thread} */
    public boolean isValid() {
        return validity.getAsBoolean();
    }

    /** Refuses a request that reaches beyond the own participant, unless that is an operator and the role is there. */
    public void requireOperator(boolean isOperator, RouteRole role, String field) {
        if (!isOperator || !may(role)) {
            throw new ApiException(
                    403,
                    may(role) ? "NOT_AUTHORIZED" : "MISSING_ROLE",
                    "only an operator with the role " + role.role() + " reaches other participants",
                    field);
        }
    }

    /** Rejects a request that none of its roles allows. */
    public void requireRoleFor(Route route) {
        if (route.roles().stream().noneMatch(this::may) && !(route.isCancel() && roles.contains("risk"))) {
            throw new ApiException(
                    403,
                    "MISSING_ROLE",
                    "this needs the role "
                            + route.roles().stream().map(RouteRole::role).collect(Collectors.joining(" or ")) + ", and "
                            + credential + " has " + roles);
        }
    }
}
