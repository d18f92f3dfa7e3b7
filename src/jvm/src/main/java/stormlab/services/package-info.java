/** A Java agent that leads a program's clients to the services that storm-lab runs. See decision 128. */
package stormlab.services;
