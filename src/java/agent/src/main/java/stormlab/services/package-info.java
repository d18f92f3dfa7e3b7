/** A Java agent that redirects a program's clients to the services that storm-lab runs. See docs/design/services.md. */
package stormlab.services;
