# An image of the archive that `mvn package` leaves; docs/install.md tells how to build and run it.
FROM eclipse-temurin:17-jdk
ADD target/tallystick-*.tar.gz /opt/
RUN ln -s /opt/tallystick-*/bin/tally /usr/local/bin/tally \
    && useradd --uid 10001 --home-dir /data --create-home tally
USER 10001
WORKDIR /data
VOLUME /data
ENTRYPOINT ["tally"]
CMD ["demo"]
